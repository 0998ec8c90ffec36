namespace NomadNodes.Model;

/// <summary>Derives the state of an evaluation from its fields.</summary>
internal static class EvaluationStates
{
    // The members are public for the same reason as those of AllocationStates.
    extension(Evaluation eval)
    {
        public bool IsTerminal => eval.Status is EvalStatus.Complete or EvalStatus.Failed or EvalStatus.Canceled;

        /// <summary>Gets the time before which the evaluation is not processed, or null.</summary>
        public Timestamp? DelayedUntil =>
            !eval.WaitUntil.IsZero ? eval.WaitUntil
            : eval.Wait > 0 ? Timestamp.FromUnixNanoseconds(eval.CreateTime).AddNanoseconds(eval.Wait)
            : null;
    }
}

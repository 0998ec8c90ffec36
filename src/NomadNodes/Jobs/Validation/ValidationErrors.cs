using NomadNodes.Errors;

namespace NomadNodes.Jobs;

/// <summary>
/// The validation errors of one block. Nomad: the errors of an inner block are one item of the outer block's list, in a frame of their own.
/// </summary>
internal sealed class ValidationErrors : List<string>
{
    /// <summary>Adds the text if the condition holds.</summary>
    public void AddIf(bool isWrong, string text)
    {
        if (isWrong)
        {
            Add(text);
        }
    }

    /// <summary>
    /// Adds the errors of an inner block as one item: <c>Constraint 1 validation failed: 2 errors occurred: …</c>. Without errors it adds
    /// nothing.
    /// </summary>
    /// <param name="title">What the item begins with.</param>
    /// <param name="errors">The inner block's.</param>
    public void AddFrame(string title, ValidationErrors errors)
    {
        if (errors.Count > 0)
        {
            Add($"{title}: {MultiError.Text(errors)}");
        }
    }

    /// <summary>Adds the errors of an inner block as one item that has no title.</summary>
    public void AddBareFrame(ValidationErrors errors)
    {
        if (errors.Count > 0)
        {
            Add(MultiError.Text(errors));
        }
    }
}

namespace NomadNodes.Model;

/// <summary>Says which values a member takes, where its type says too little. The error for a wrong type shows it.</summary>
/// <param name="values">Words that continue "Use".</param>
[AttributeUsage(AttributeTargets.Property)]
internal class TakesAttribute(string values) : Attribute
{
    public string Values => values;
}

using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Binding;

/// <summary>Marks a string that takes the name of an enum value.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class ChoiceAttribute<T>() : TakesAttribute(string.Join(" or ", ChoiceNames.Of(typeof(T)).Select(name => $"\"{name}\"")))
    where T : struct, Enum;

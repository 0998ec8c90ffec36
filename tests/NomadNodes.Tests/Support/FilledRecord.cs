using System.Reflection;
using System.Text.Json.Serialization;
using NomadNodes.Model;

namespace NomadNodes.Tests.Support;

/// <summary>Records with a value in every property that can be set, so that a test notices a property that is left out.</summary>
internal sealed class FilledRecord(Func<Type, object?> given)
{
    private int _number;

    /// <param name="type">The type of the record.</param>
    /// <param name="given">Returns the value for all members of a type, or null for a different one in each.</param>
    public static object Of(Type type, Func<Type, object?>? given = null) => new FilledRecord(given ?? (_ => null)).Make(type);

    private object Make(Type type)
    {
        var number = ++_number;
        if (given(type) is { } extreme)
        {
            return extreme;
        }

        if (Nullable.GetUnderlyingType(type) is { } value)
        {
            return Make(value);
        }

        if (type == typeof(string)
            || type == typeof(bool)
            || type == typeof(byte[])
            || type == typeof(Timestamp)
            || type == typeof(AnyValue))
        {
            return type == typeof(string) ? $"text {number}"
                : type == typeof(bool) ? true
                : type == typeof(byte[]) ? new byte[] { 1, 2, (byte)number }
                : type == typeof(Timestamp) ? Timestamp.FromUnixSeconds(number, 5, 60)
                : new AnyValue(new Dictionary<string, object?> { ["a"] = new List<object?> { 1L, 2.5, null, true, "é" } });
        }

        if (type.IsPrimitive)
        {
            return Convert.ChangeType(number % 100, type, System.Globalization.CultureInfo.InvariantCulture);
        }

        var arguments = type.GetGenericArguments();
        return arguments.Length switch
        {
            1 => MakeList(arguments[0]),
            2 => MakeMap(arguments[1]),
            _ => MakeRecord(type),
        };
    }

    private static bool IsWritten(PropertyInfo property) =>
        property.SetMethod is { } set && (set.IsPublic || property.IsDefined(typeof(JsonIncludeAttribute)));

    private Array MakeList(Type element)
    {
        var list = Array.CreateInstance(element, 2);
        list.SetValue(Make(element), 0);
        list.SetValue(Make(element), 1);
        return list;
    }

    private object MakeMap(Type element)
    {
        var map = (System.Collections.IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), element))!;
        map["first"] = Make(element);
        map["second"] = Make(element);
        return map;
    }

    private object MakeRecord(Type type)
    {
        var record = Activator.CreateInstance(type)!;
        foreach (var property in type.GetProperties(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance).Where(IsWritten))
        {
            property.SetValue(record, Make(property.PropertyType));
        }

        return record;
    }
}

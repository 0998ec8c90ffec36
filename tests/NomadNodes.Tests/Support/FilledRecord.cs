using System.Reflection;
using System.Text.Json.Serialization;
using NomadNodes.Model;

namespace NomadNodes.Tests.Support;

/// <summary>Records with a value in every property that can be set, so that a test notices a property that is left out.</summary>
internal static class FilledRecord
{
    public static object Of(Type type)
    {
        var number = 0;
        return Make(type, ref number);
    }

    private static object Make(Type type, ref int number)
    {
        number++;
        if (Nullable.GetUnderlyingType(type) is { } value)
        {
            return Make(value, ref number);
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
            1 => MakeList(arguments[0], ref number),
            2 => MakeMap(arguments[1], ref number),
            _ => MakeRecord(type, ref number),
        };
    }

    private static bool IsWritten(PropertyInfo property) =>
        property.SetMethod is { } set && (set.IsPublic || property.IsDefined(typeof(JsonIncludeAttribute)));

    private static Array MakeList(Type element, ref int number)
    {
        var list = Array.CreateInstance(element, 2);
        list.SetValue(Make(element, ref number), 0);
        list.SetValue(Make(element, ref number), 1);
        return list;
    }

    private static object MakeMap(Type element, ref int number)
    {
        var map = (System.Collections.IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), element))!;
        map["first"] = Make(element, ref number);
        map["second"] = Make(element, ref number);
        return map;
    }

    private static object MakeRecord(Type type, ref int number)
    {
        var record = Activator.CreateInstance(type)!;
        foreach (var property in type.GetProperties(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance).Where(IsWritten))
        {
            property.SetValue(record, Make(property.PropertyType, ref number));
        }

        return record;
    }
}

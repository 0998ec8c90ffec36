using System.Collections;
using System.Runtime.CompilerServices;
using NomadNodes.Model;

namespace NomadNodes.Cli.OpenApi;

/// <summary>Records made to see what is written of them.</summary>
internal static class Specimen
{
    public static object Empty(Type type) =>
        type.GetConstructor(Type.EmptyTypes) is { } make ? make.Invoke(null) : RuntimeHelpers.GetUninitializedObject(type);

    /// <summary>A record in which everything is there: lists and maps have one element.</summary>
    public static object Of(Type type)
    {
        var record = Empty(type);
        foreach (var property in type.GetProperties().Where(property => property.GetSetMethod() is not null))
        {
            property.SetValue(record, Filled(property.PropertyType));
        }

        return record;
    }

    private static object? Filled(Type type)
    {
        var bare = Nullable.GetUnderlyingType(type) ?? type;
        if (bare == typeof(string))
        {
            return "x";
        }

        if (bare == typeof(Timestamp))
        {
            return Timestamp.FromUnixSeconds(1);
        }

        if (bare == typeof(bool))
        {
            return true;
        }

        if (bare == typeof(AnyValue))
        {
            return new AnyValue("x");
        }

        if (bare.IsPrimitive)
        {
            return Convert.ChangeType(1, bare, null);
        }

        if (bare.IsArray)
        {
            return OneOf(bare.GetElementType()!);
        }

        if (SchemaMaker.MapValue(bare) is { } value)
        {
            var map = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), value))!;
            map["x"] = Filled(value);
            return map;
        }

        return bare.IsAssignableTo(typeof(IEnumerable)) ? OneOf(bare.GetGenericArguments()[0]) : Of(bare);
    }

    private static Array OneOf(Type element)
    {
        var list = Array.CreateInstance(element, 1);
        list.SetValue(Filled(element), 0);
        return list;
    }
}

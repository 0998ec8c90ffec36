using System.Collections.Frozen;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Filtering.Description;

/// <summary>Provides the types that filters support, and methods that create new ones.</summary>
[SuppressMessage("Naming", "CA1720", Justification = "The types have their names in Go.")]
public static class FilterTypes
{
    /// <summary>Gets the type of a string. Null counts as an empty string.</summary>
    public static FilterType<string> String { get; } = new StringType();

    public static FilterType<bool> Bool { get; } = new BoolType();

    /// <summary>Gets the type of a pointer to a bool. Null counts as nil.</summary>
    public static FilterType<bool?> OptionalBool { get; } = OptionalValue(Bool);

    /// <summary>Gets Go's type int, which has 64 bits on the platforms of Nomad.</summary>
    public static FilterType<long> Int { get; } = new IntegerType<long>(ValueKind.Signed, "int");

    public static FilterType<int> Int32 { get; } = new IntegerType<int>(ValueKind.Signed, "int32");

    public static FilterType<long> Int64 { get; } = new IntegerType<long>(ValueKind.Signed, "int64");

    /// <summary>
    /// Gets the type of a duration in nanoseconds. Filters compare it as a number, because Nomad does not parse values such as <c>1h</c>
    /// here.
    /// </summary>
    public static FilterType<long> Duration { get; } = new IntegerType<long>(ValueKind.Signed, "int64", "time.Duration");

    public static FilterType<byte> UInt8 { get; } = new IntegerType<byte>(ValueKind.Unsigned, "uint8");

    public static FilterType<ushort> UInt16 { get; } = new IntegerType<ushort>(ValueKind.Unsigned, "uint16");

    public static FilterType<uint> UInt32 { get; } = new IntegerType<uint>(ValueKind.Unsigned, "uint32");

    public static FilterType<ulong> UInt64 { get; } = new IntegerType<ulong>(ValueKind.Unsigned, "uint64");

    public static FilterType<double> Float64 { get; } = new FloatType();

    /// <summary>Gets the type of a byte slice. Null counts as nil. It is the only list that <c>matches</c> supports.</summary>
    public static FilterType<IReadOnlyList<byte>?> Bytes { get; } = List(UInt8);

    /// <summary>
    /// Gets the type of an interface. Its value can be null, a string, a bool, a number, an <c>IReadOnlyDictionary&lt;string,
    /// object?&gt;</c> or an <c>IReadOnlyList&lt;object?&gt;</c>. Floating-point numbers are float64, and whole numbers are int64.
    /// </summary>
    public static FilterType<object?> Any { get; } = new AnyType();

    /// <summary>Creates a type with another Go name, such as <c>hw.MHz</c>. The name appears only in error texts.</summary>
    public static FilterType<T> Named<T>(string goName, FilterType<T> type)
    {
        ArgumentNullException.ThrowIfNull(type);
        return type.Renamed(goName);
    }

    /// <summary>
    /// Creates the type of a time. Filters can only use <c>is nil</c>, which is always false, so the value is not needed.
    /// </summary>
    public static FilterType<T> Time<T>() => new StructType<T>("time.Time", FrozenDictionary<string, Member<T>>.Empty);

    /// <summary>Creates the type of a struct. A null reference counts as a nil pointer.</summary>
    /// <param name="goName">The name of the Go type, such as <c>structs.Node</c>.</param>
    /// <param name="describe">Adds the members. An embedded struct is a member with the name of its type.</param>
    public static FilterType<T> Struct<T>(string goName, Action<FilterMembers<T>> describe)
    {
        ArgumentNullException.ThrowIfNull(describe);
        var members = new FilterMembers<T>();
        describe(members);
        return new StructType<T>(goName, members.Build());
    }

    /// <summary>Creates the type of a list. Null counts as nil.</summary>
    public static FilterType<IReadOnlyList<T>?> List<T>(FilterType<T> element)
    {
        ArgumentNullException.ThrowIfNull(element);
        return new ListType<T>(element);
    }

    /// <summary>Creates the type of a map with string keys. Null counts as nil.</summary>
    public static FilterType<IReadOnlyDictionary<string, T>?> Map<T>(FilterType<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return new MapType<T>(value);
    }

    /// <summary>
    /// Creates the type of a pointer. The difference is visible only in error texts, such as <c>[]*structs.NodeEvent</c>.
    /// </summary>
    public static FilterType<T> Pointer<T>(FilterType<T> target)
    {
        ArgumentNullException.ThrowIfNull(target);
        return new PointerType<T>(target);
    }

    /// <summary>Creates the type of a pointer to a value type. Null counts as nil.</summary>
    public static FilterType<T?> OptionalValue<T>(FilterType<T> target)
        where T : struct
    {
        ArgumentNullException.ThrowIfNull(target);
        return new OptionalValueType<T>(target);
    }
}

internal sealed class AnyType() : FilterType<object?>(ValueKind.Any, "interface", "interface {}")
{
    // These types refer to this one, so they are created when they are first used.
    private ListType<object?>? _list;
    private MapType<object?>? _map;

    internal override FilterValue Wrap(object? value) => value switch
    {
        null => new FilterValue(this, null),
        string text => FilterTypes.String.Wrap(text),
        bool flag => FilterTypes.Bool.Wrap(flag),
        double or float or decimal => FilterTypes.Float64.Wrap(Convert.ToDouble(value, CultureInfo.InvariantCulture)),
        ulong number => FilterTypes.UInt64.Wrap(number),
        long or int or uint or short or ushort or sbyte or byte
            => FilterTypes.Int64.Wrap(Convert.ToInt64(value, CultureInfo.InvariantCulture)),
        IReadOnlyDictionary<string, object?> map => (_map ??= new MapType<object?>(this)).Wrap(map),
        IReadOnlyList<object?> list => (_list ??= new ListType<object?>(this)).Wrap(list),
        _ => throw new ArgumentException($"Filters do not support interface values of type {value.GetType()}."),
    };

    internal override PathStep StepTo(string part) => new DynamicStep(part);
}

internal sealed class StructType<T>(string goName, FrozenDictionary<string, Member<T>> members)
    : FilterType<T>(ValueKind.Struct, "struct", goName)
{
    internal override FilterValue Wrap(T value) => new(this, value);

    internal override FilterType<T> Renamed(string goName) => new StructType<T>(goName, members);

    internal override BatchCondition<T>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        !parts.IsEmpty && members.TryGetValue(parts[0], out var member) ? member.ToBatchCondition(parts[1..], condition) : null;

    internal override PathStep StepTo(string part) => members.TryGetValue(part, out var member) ? member : new NoMemberStep(part);
}

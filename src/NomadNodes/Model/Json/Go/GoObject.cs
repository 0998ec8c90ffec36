using System.Text;

namespace NomadNodes.Model;

/// <summary>
/// Describes a Go struct by its members in Go's order. Unknown names are ignored. Known names are not case-sensitive, but an exact match
/// takes precedence. If an outer member hides an embedded one with the same name, add only the outer one. If a value is null, Go keeps the
/// existing one.
/// </summary>
/// <param name="type">
/// The name of the type as Go prints it, such as <c>api.DrainSpec</c>, or <c>struct { … }</c> for an anonymous type.
/// </param>
internal sealed class GoObject<T>(string type) : GoKind<T>(type), IGoObject
    where T : class, new()
{
    private readonly string _name = NameOf(type);
    private readonly List<GoMember<T>> _members = [];

    public override T Zero => new();

    public IEnumerable<(string[] Path, Type Type)> Members => _members.Select(member => (member.Path, member.Type));

    public GoObject<T> String(string name, Action<T, string> set, string type = "string") =>
        Member(name, new StringKind(type), static _ => "", set);

    public GoObject<T> Bool(string name, Action<T, bool> set) => Member(name, GoKinds.Bool, static _ => false, set);

    /// <summary>Adds a signed integer.</summary>
    /// <param name="name">The name of the member.</param>
    /// <param name="set">Sets the member.</param>
    /// <param name="type">The Go type: int, int64 or time.Duration (in nanoseconds).</param>
    public GoObject<T> Int(string name, Action<T, long> set, string type = "int") =>
        Member(name, new IntKind(type), static _ => 0L, set);

    /// <summary>Adds an unsigned integer.</summary>
    /// <param name="name">The name of the member.</param>
    /// <param name="set">Sets the member.</param>
    /// <param name="type">The Go type: uint64 or uint.</param>
    public GoObject<T> Uint(string name, Action<T, ulong> set, string type = "uint64") =>
        Member(name, new UintKind(type), static _ => 0UL, set);

    /// <summary>Adds a pointer to a string. Null clears it.</summary>
    public GoObject<T> OptionalString(string name, Action<T, string?> set) =>
        Member(name, GoKinds.Pointer(GoKinds.String), static _ => null, set);

    /// <summary>Adds a pointer to a bool. Null clears it.</summary>
    public GoObject<T> OptionalBool(string name, Action<T, bool?> set) =>
        Member(name, GoKinds.Nullable(GoKinds.Bool), static _ => null, set);

    /// <summary>Adds a pointer to a signed integer, which is an int by default. Null clears it.</summary>
    public GoObject<T> OptionalInt(string name, Action<T, long?> set, IntKind? kind = null) =>
        Member(name, GoKinds.Nullable(kind ?? GoKinds.Int), static _ => null, set);

    /// <summary>Adds a pointer to a uint64. Null clears it.</summary>
    public GoObject<T> OptionalUint(string name, Action<T, ulong?> set) =>
        Member(name, GoKinds.Nullable(GoKinds.Uint64), static _ => null, set);

    /// <summary>Adds a member of any type.</summary>
    /// <param name="name">The ASCII name of the member.</param>
    /// <param name="kind">The type of the member.</param>
    /// <param name="get">Gets the existing value, for types that merge values.</param>
    /// <param name="set">Sets the member.</param>
    public GoObject<T> Member<V>(string name, GoKind<V> kind, Func<T, V> get, Action<T, V> set) =>
        Add(new([name], typeof(V), (ref GoReader reader, T target) =>
        {
            var value = get(target);
            if (kind.TryRead(ref reader, ref value))
            {
                set(target, value);
            }
        }));

    /// <summary>Adds a member whose type is checked, but whose value is ignored.</summary>
    public GoObject<T> Ignored<V>(string name, GoKind<V> kind) => Member(name, kind, _ => kind.Zero, static (_, _) => { });

    /// <summary>
    /// Adds the members of an embedded struct, which are members of the outer struct in JSON. Only error texts contain the name of the
    /// embedded one.
    /// </summary>
    public GoObject<T> Embed<E>(string name, GoObject<E> form, Func<T, E> get)
        where E : class, new()
    {
        foreach (var member in form._members)
        {
            Add(new([name, .. member.Path], member.Type, (ref GoReader reader, T target) => member.Read(ref reader, get(target))));
        }

        return this;
    }

    /// <summary>Describes the embedded struct without the outer one.</summary>
    /// <param name="name">The name of its type as Go prints it.</param>
    public GoObject<T> OnlyEmbedded(string name)
    {
        var form = new GoObject<T>(name);
        foreach (var member in _members.Where(member => member.Path.Length > 1))
        {
            form.Add(new(member.Path[1..], member.Type, member.Read));
        }

        return form;
    }

    public override bool TryRead(ref GoReader reader, ref T value)
    {
        if (reader.Peek() != '{')
        {
            return reader.Mismatch(Type);
        }

        reader.Open();
        while (reader.Next())
        {
            if (Find(GoUnquote.ToUtf8(reader.Key())) is { } member)
            {
                Read(ref reader, member, value);
            }
            else
            {
                reader.Skip();
            }
        }

        return true;
    }

    private void Read(ref GoReader reader, GoMember<T> member, T target)
    {
        var before = reader.Errors.Enter(_name, member.Path);
        member.Read(ref reader, target);
        reader.Errors.Leave(before);
    }

    private GoMember<T>? Find(ReadOnlySpan<byte> key)
    {
        foreach (var member in _members)
        {
            if (key.SequenceEqual(member.Name))
            {
                return member;
            }
        }

        foreach (var member in _members)
        {
            if (GoFold.Matches(key, member.UpperName))
            {
                return member;
            }
        }

        return null;
    }

    private static string NameOf(string type) =>
        type.StartsWith("struct {", StringComparison.Ordinal) ? "" : type[(type.LastIndexOf('.') + 1)..];

    private GoObject<T> Add(GoMember<T> member)
    {
        _members.Add(member);
        return this;
    }
}

/// <summary>What the generators of schemas need to know of a <see cref="GoObject{T}"/>.</summary>
internal interface IGoObject
{
    /// <summary>Gets the path of each member, and the type as which its value is read.</summary>
    IEnumerable<(string[] Path, Type Type)> Members { get; }
}

internal delegate void MemberReader<T>(ref GoReader reader, T target);

/// <summary>A member of a <see cref="GoObject{T}"/>.</summary>
/// <param name="path">
/// The names of the embedded structs that contain the member, the outermost first, followed by the name of the member.
/// </param>
/// <param name="read">Reads the next value and sets the member.</param>
internal sealed class GoMember<T>(string[] path, Type type, MemberReader<T> read)
{
    public string[] Path { get; } = path;

    public Type Type { get; } = type;

    public byte[] Name { get; } = Encoding.ASCII.GetBytes(path[^1]);

    public byte[] UpperName { get; } = Encoding.ASCII.GetBytes(path[^1].ToUpperInvariant());

    public void Read(ref GoReader reader, T target) => read(ref reader, target);
}

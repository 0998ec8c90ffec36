namespace NomadNodes.SeedSchema;

internal static class SeedSchemaCommand
{
    private static int Main(string[] args)
    {
        if (args is not [var file])
        {
            Console.Error.WriteLine($"The only argument is the file to write. {SeedSchemaMaker.Command} passes it.");
            return 2;
        }

        File.WriteAllText(file, SeedSchemaMaker.Make());
        return 0;
    }
}

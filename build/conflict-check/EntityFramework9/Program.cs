using Microsoft.EntityFrameworkCore;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Machines>(options => options.UseInMemoryDatabase("machines"));
var app = builder.Build();
app.MapGet("/works", async (Machines machines) =>
{
    machines.Add(new Machine { Name = "rack-1" });
    await machines.SaveChangesAsync();
    return await machines.All.Select(machine => machine.Name).SingleAsync();
});
app.Run();

internal sealed class Machines(DbContextOptions<Machines> options) : DbContext(options)
{
    public DbSet<Machine> All => Set<Machine>();
}

internal sealed class Machine
{
    public int Id { get; set; }

    public required string Name { get; set; }
}

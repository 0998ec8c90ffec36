using Serilog;

var builder = WebApplication.CreateBuilder(args);
builder.Host.UseSerilog((_, logger) => logger.MinimumLevel.Warning().WriteTo.Console());
var app = builder.Build();
app.UseSerilogRequestLogging();
app.MapGet("/works", (Serilog.ILogger log) =>
{
    log.ForContext("Machine", "rack-1").Information("drained");
    return "logged";
});
app.Run();

using FluentValidation;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IValidator<Machine>, MachineValidator>();
var app = builder.Build();
app.MapGet("/works", (IValidator<Machine> validator) => validator.Validate(new Machine("")).Errors.Single().PropertyName);
app.Run();

internal sealed record Machine(string Name);

internal sealed class MachineValidator : AbstractValidator<Machine>
{
    public MachineValidator() => RuleFor(machine => machine.Name).NotEmpty();
}

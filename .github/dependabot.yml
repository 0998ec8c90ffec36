version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: monthly
    groups:
      packages:
        update-types: [minor, patch]
    # The libraries and the source generator reference the lowest versions that work (Directory.Packages.props).
    # An entry covers all projects, so the program's newer versions of these packages are raised by hand.
    ignore:
      - dependency-name: "FluentValidation"
      - dependency-name: "Microsoft.Data.Sqlite.Core"
      - dependency-name: "Microsoft.EntityFrameworkCore.*"
      - dependency-name: "SQLitePCLRaw.*"
      - dependency-name: "Swashbuckle.AspNetCore.SwaggerUI"
      - dependency-name: "TimeZoneConverter"
      - dependency-name: "Microsoft.AspNetCore.Mvc.Testing"
      - dependency-name: "Aspire.*"
      - dependency-name: "Microsoft.CodeAnalysis.CSharp"

  - package-ecosystem: docker
    directory: /
    schedule:
      interval: monthly
    # The major version of the images follows the target framework.
    ignore:
      - dependency-name: "*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]

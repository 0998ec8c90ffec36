version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: monthly
    groups:
      packages:
        update-types: [minor, patch]
    # These are older on purpose. Directory.Packages.props has the reasons.
    # An entry covers all projects, so the program's newer versions of these packages are raised by hand.
    # Without update-types, an entry would also ignore security updates.
    ignore:
      - dependency-name: "FluentValidation"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "Microsoft.Data.Sqlite.Core"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "Microsoft.EntityFrameworkCore.*"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "SQLitePCLRaw.*"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "Swashbuckle.AspNetCore.SwaggerUI"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "TimeZoneConverter"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "Microsoft.AspNetCore.Mvc.Testing"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "Aspire.*"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: "Microsoft.CodeAnalysis.CSharp"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]

  # Only the checks use npm packages.
  - package-ecosystem: npm
    directories: [/build/javascript, /tests/clients, /tests/clients/generated, /tests/dashboard, /tests/fixtures/javascript]
    schedule:
      interval: monthly
    groups:
      tools:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories: [/, /samples/github-actions]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]

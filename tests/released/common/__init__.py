"""The code that the checks of all releases share. The folder of a release has only its data and its checks."""

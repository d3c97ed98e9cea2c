"""The parts of the program `import`."""

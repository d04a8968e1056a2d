"""Five workers, each broken and fixed. None of them knows of Lockstep."""

/** Ends the thread that loads it, without an error message. */
process.exit(3);

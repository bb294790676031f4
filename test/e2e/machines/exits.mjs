/** Ends the thread that loads it, and says nothing. */
process.exit(3);

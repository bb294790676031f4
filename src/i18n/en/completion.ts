/** English messages of `graft completion`. */
export const COMPLETION_EN = {
  intro:
    "Prints the script with which a shell completes the subcommands and options of graft.\n" +
    "To load it, add this line to ~/.bashrc: source <(graft completion bash)\n" +
    "In ~/.zshrc, add this line after compinit: source <(graft completion zsh)",
  shell: "print the script for {shell}",
  example: "install it for bash",
  exit: "Exit codes: 0 success, 2 wrong usage.",
} as const;

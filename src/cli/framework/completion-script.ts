/**
 * Writes the completion scripts from the commands' tables of flags. A script holds all of its words, so completing
 * starts no process.
 *
 * Both shells share the function `_graft_words`. It takes the words before the cursor and the current word, and sets
 * `offer` to the candidates, or to `:file`, `:dir` or `:command` for something that the shell finds by itself.
 */

import { COMMON_FLAGS, type Flag, LOG_LEVELS } from "../args/flags.ts";
import type { LoadedSubcommand } from "./command.ts";

export const SHELLS = ["bash", "zsh"] as const;
export type Shell = (typeof SHELLS)[number];

const BASH = `_graft() {
  local offer words=() word current
  # Bash splits words at = and :, so the words are taken from the line itself.
  read -ra words <<< "\${COMP_LINE:0:COMP_POINT}"
  [[ \${COMP_LINE:COMP_POINT-1:1} == " " ]] && words+=("")
  _graft_words "\${words[@]}"
  current=$2
  COMPREPLY=()
  case $offer in
    :*) compopt -o filenames 2>/dev/null
      while IFS= read -r word; do COMPREPLY+=("$word"); done < <(compgen "-\${offer:1:1}" -- "$current") ;;
    *) for word in $offer; do [[ $word == "$current"* ]] && COMPREPLY+=("$word"); done ;;
  esac
  return 0
}
complete -F _graft`;

const ZSH = `_graft() {
  local offer
  _graft_words "\${(@)words[1,CURRENT]}"
  compset -P '--[a-z-]##='
  case $offer in
    :file) _files ;;
    :dir) _files -/ ;;
    :command) _command_names -e ;;
    *) compadd -- \${=offer} ;;
  esac
}
# A file in fpath is run as the body of the completion function.
[[ \${funcstack[1]} == _graft ]] && { _graft "$@"; return }
compdef _graft`;

const PROGRAMS = "graft graft-cluster graft-node graft-kv graft-members";

export function completionScript(shell: Shell, subcommands: readonly LoadedSubcommand[]): string {
  const shared = wordsFunction(subcommands);
  return shell === "bash" ? `${shared}\n${BASH} ${PROGRAMS}` : `#compdef ${PROGRAMS}\n${shared}\n${ZSH} ${PROGRAMS}`;
}

/** Returns the candidates for a placeholder such as `FILE` or `en|zh`. */
function offerFor(placeholder: string): string {
  if (placeholder.includes("FILE")) return ":file";
  if (placeholder.includes("DIR")) return ":dir";
  if (placeholder === "LEVEL") return LOG_LEVELS.join(" ");
  return /^[a-z][a-z|-]*$/.test(placeholder) ? placeholder.replaceAll("|", " ") : "";
}

const flagsOf = ({ command, modes }: LoadedSubcommand): Flag[] =>
  [command, ...modes].flatMap(({ flags = [] }) => flags);

const optionList = (flags: readonly Flag[]): string => [...new Set(flags.map(({ name }) => `--${name}`))].join(" ");

/** Returns the branches of a `case` over "SUBCOMMAND --flag", for the flags that take a value. */
function valueCases(subcommands: readonly LoadedSubcommand[]): string[] {
  const patterns = new Map<string, Set<string>>();
  const all = [{ name: "", flags: COMMON_FLAGS }, ...subcommands.map((one) => ({ ...one, flags: flagsOf(one) }))];
  for (const { name, flags } of all)
    for (const flag of flags) {
      if (flag.value === null) continue;
      const offer = offerFor(flag.value);
      patterns.set(offer, (patterns.get(offer) ?? new Set<string>()).add(`${name}/--${flag.name}`));
    }
  return [...patterns].map(([offer, cases]) => `${[...cases].join("|")}) offer="${offer}" ;;`);
}

function operandCase(subcommand: LoadedSubcommand): string {
  const { operands = "", subcommands = [] } = subcommand.command;
  const first = subcommands.map(({ name }) => name).join(" ") || offerFor(operands);
  const withFiles = subcommands.filter(({ name, synopsis }) => synopsis.replace("[", "").startsWith(`${name} FILE`));
  return [
    `${subcommand.name}/-*) offer="${optionList(flagsOf(subcommand))}" ;;`,
    `${subcommand.name}/) offer="${first}" ;;`,
    ...withFiles.map(({ name }) => `${subcommand.name}/${name}) offer=:file ;;`),
  ].join("\n    ");
}

/** Before the subcommand, the flags of `kv` stand for the flags that all clients share. */
function wordsFunction(subcommands: readonly LoadedSubcommand[]): string {
  return `_graft_value() {
  case $1 in
    ${valueCases(subcommands).join("\n    ")}
    *) return 1 ;;
  esac
}
_graft_words() {
  local subcommand="" operand="" flag=""
  case \${1##*/} in graft-*) subcommand=\${1##*graft-} ;; esac
  shift
  while [ $# -gt 1 ]; do
    if [ -n "$flag" ]; then flag=""
    elif [ "$1" = -- ]; then
      offer=:file
      [ $# -eq 2 ] && offer=:command
      return
    elif _graft_value "$subcommand/$1" || _graft_value "\${subcommand:-kv}/$1"; then flag=$1
    elif [ "\${1#-}" != "$1" ]; then :
    elif [ -z "$subcommand" ]; then subcommand=$1
    else operand=\${operand:-$1}
    fi
    shift
  done
  [ -n "$flag" ] && return
  offer=""
  case $1 in
    --*=*) _graft_value "$subcommand/\${1%%=*}"; return ;;
    -*) operand=- ;;
  esac
  case $subcommand/$operand in
    /-) offer="${optionList(COMMON_FLAGS)}" ;;
    /|help/) offer="${subcommands.map(({ name }) => name).join(" ")}" ;;
    ${subcommands.map(operandCase).join("\n    ")}
  esac
}`;
}

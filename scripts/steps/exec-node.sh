# For an npm script of the form `. scripts/steps/exec-node.sh || node …`, which both sh and cmd.exe can run.
# npm forwards signals only to its shell, and dash does not pass them on, so `node` must replace the shell.
# cmd.exe has neither `exec` nor `.`: it reports the unknown command, and runs `node`.
# `exec node … || node …` would lose the user's arguments, which npm appends to the last command.
node() {
  unset -f node
  exec node "$@"
}
false

/** Chinese messages of `graft completion`. */
export const COMPLETION_ZH = {
  intro:
    "输出补全脚本，供 shell 补全 graft 的子命令和选项。\n" +
    "要启用它，请在 ~/.bashrc 中加入：source <(graft completion bash)\n" +
    "在 ~/.zshrc 中，请在 compinit 之后加入：source <(graft completion zsh)",
  shell: "输出 {shell} 的脚本",
  example: "为 bash 安装补全",
  exit: "退出码：0 成功，2 用法错误。",
} as const;

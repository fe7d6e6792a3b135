const POLL_MS = 100

/**
 * Ends this process when the script `nexus` that started it is gone. That script passes other signals on, but it cannot pass on SIGKILL,
 * and a command that somebody has killed must not go on sending.
 */
export function exitWithLauncher(): void {
  const launcher = Number(process.env['NEXUS_LAUNCHER'])
  delete process.env['NEXUS_LAUNCHER'] // the processes that this one starts have another parent
  if (!launcher || launcher === process.pid) return
  setInterval(() => process.ppid !== launcher && process.kill(process.pid, 'SIGKILL'), POLL_MS).unref()
}

export function describeOldNode(): string | undefined
export function say(text: string): void
export function cacheFolder(): string
export function packagesFolder(): string
export function npmCommand(
  folder: string,
  args: readonly string[],
): [program: string, args: string[], options: { cwd: string; env: NodeJS.ProcessEnv }]
export function npm(folder: string, args: readonly string[], what: string): void
export function isRunning(pid: number): boolean
export function alone(folder: string, work: () => void): void
export function installPackages(root: string, options: { dev: boolean }): void
export function hasDevPackages(root: string): boolean

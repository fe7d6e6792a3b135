/** How a process tells its parent why it ends: as a line on the pipe that also carries its signs of life. */
import { withoutSecrets } from '../service/secrets.ts'

const MAX_LENGTH = 300
let line: string | undefined

/** It may end up in an alert. */
export function setExitReason(code: string, message: string): void {
  line = `\n${withoutSecrets(message).replace(/\s+/g, ' ').slice(0, MAX_LENGTH)} (${code})\n`
}

export const getExitLine = (): string | undefined => line

export const findExitReason = (received: string): string | undefined => /\n(.+)\n/.exec(received)?.[1]

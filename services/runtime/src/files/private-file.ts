import { statSync } from 'node:fs'
import { inputError } from '@nexus/kit/errors'

const WORLD = 0o007

/**
 * Only the owner and the group of a secret may have access to it. Kubernetes needs the group: with `fsGroup`, it mounts a secret as
 * root's with mode 440, and gives the files of a volume mode 660. Symbolic links are followed.
 * @throws NexusError `secret-readable`
 */
export function requirePrivate(file: string): void {
  const stats = statSync(file)
  const { mode } = stats
  const advice = stats.isDirectory() ? 'chmod 700 it' : 'chmod 600 it, or mount it with mode 440'
  if (process.platform !== 'win32' && (mode & WORLD) !== 0)
    throw inputError('secret-readable', `${file} holds a secret and others may read it: ${advice}`, {
      file,
      mode: (mode & 0o777).toString(8),
    })
}

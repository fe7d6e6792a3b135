import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { withCommandWords } from './remedies.ts'

/** Errors of the system about a file or an address, in plain words, with a remedy. */
const FILE_PROBLEMS: Record<string, string> = {
  ENOENT: 'does not exist: check its name and folder',
  EACCES: 'cannot be read or written by this user: change its permissions',
  EPERM: 'cannot be changed by this user: change its permissions',
  EISDIR: 'is a folder: give the path of a file',
  ENOTDIR: 'has a file where a folder is expected: check the path',
  EEXIST: 'already exists: choose another name',
  ENOTEMPTY: 'is a folder that is not empty: choose another',
  EROFS: 'is on a read-only disk: choose another folder',
  ENAMETOOLONG: 'is too long for a file name: choose a shorter one',
  EMFILE: 'cannot be opened: too many open files (raise the limit with `ulimit -n`)',
}
const UNREACHABLE = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'ENOTFOUND',
  'EAI_AGAIN',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'EPIPE',
])

interface SystemError extends Error {
  code: string
  syscall: string
  path?: string
  address?: string
  hostname?: string
  port?: number
}

function systemErrorOf(error: unknown): SystemError | undefined {
  for (let at: unknown = error; at instanceof Error; at = at.cause) {
    const { code, syscall } = at as Partial<SystemError>
    if (typeof code === 'string' && typeof syscall === 'string') return at as SystemError
  }
  return undefined
}

interface Issue {
  path: PropertyKey[]
  message: string
}

/** Of zod, whichever copy of it was loaded. */
const issuesOf = (error: unknown): Issue[] | undefined => {
  const { name, issues } = (error ?? {}) as { name?: string; issues?: Issue[] }
  return (name === 'ZodError' || name === '$ZodError') && Array.isArray(issues) ? issues : undefined
}

/**
 * Errors that no command has put into words but that are not its fault: the system's, and documents of the wrong form. Undefined for
 * a bug.
 */
export function explain(error: unknown): NexusError | undefined {
  if (error instanceof NexusError) return withCommandWords(error)
  const issues = issuesOf(error)
  if (issues) {
    const fields = issues.map(({ path, message }) => ({ path: path.join('.'), problem: message }))
    const [first] = fields
    const text = `invalid document, at ${first?.path || 'the top level'}: ${first?.problem}. Correct it and try again`
    return inputError('bad-document', text, { issues: fields }, error)
  }
  const { code, message } = (error ?? {}) as { code?: unknown; message?: string }
  if (typeof code === 'string' && code.startsWith('ERR_OSSL_'))
    return inputError(
      'bad-key-file',
      `cannot read a certificate or key (${message}): both must be PEM files, and the key must match the certificate`,
      {},
      error,
    )
  const system = systemErrorOf(error)
  return system && explainSystem(system)
}

function explainSystem(error: SystemError): NexusError | undefined {
  const { code, path, address, hostname, port } = error
  const where = [address ?? hostname, port].filter(part => part !== undefined).join(':')
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return tryAgainError(
      'disk-full',
      `cannot write ${path ?? 'a file'}: the disk is full. Free some space and try again`,
      { path },
      error,
    )
  if (code === 'EADDRINUSE')
    return tryAgainError(
      'cannot-listen',
      `${where} is in use: stop the program that listens there, or choose another port`,
      { address, port },
      error,
    )
  if (UNREACHABLE.has(code))
    return tryAgainError(
      'unreachable',
      `cannot reach ${where || 'the server'} (${code}): check the address and the network`,
      { where, code },
      error,
    )
  const problem = FILE_PROBLEMS[code]
  return problem && path ? inputError('bad-file', `${path} ${problem}`, { path, code }, error) : undefined
}

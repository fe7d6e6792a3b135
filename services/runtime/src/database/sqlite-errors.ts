import { inputError, tryAgainError } from '@nexus/kit/errors'

// Primary result codes: https://www.sqlite.org/rescode.html
const SQLITE_BUSY = 5
const SQLITE_LOCKED = 6
const SQLITE_READONLY = 8
const SQLITE_IOERR = 10
export const SQLITE_CORRUPT = 11
const SQLITE_FULL = 13
const SQLITE_CANTOPEN = 14
const SQLITE_NOTADB = 26

export const isBusy = (error: unknown): boolean =>
  error instanceof Error && 'errcode' in error && (Number(error.errcode) & 0xff) === SQLITE_BUSY

export const isDamaged = (error: unknown): boolean =>
  error instanceof Error && 'errcode' in error && [SQLITE_CORRUPT, SQLITE_NOTADB].includes(Number(error.errcode) & 0xff)

const REMEDY =
  'Put back a copy that is no older than the last signature or transaction of this service. ' +
  'Do not delete the file while its keys are in use: it holds what they signed, and without it they could sign twice'

/** The meaning of a database's error for whoever runs the service. An error that is not one stays as it is. */
export function storeProblem(file: string, cause: unknown): unknown {
  const { errcode, code, message } = cause as { errcode?: number; code?: string; message?: string }
  const details = { file }
  if (errcode === undefined) {
    const isOfFile = ['EACCES', 'EEXIST', 'ENOTDIR', 'EPERM', 'EROFS'].includes(code ?? '')
    return isOfFile
      ? inputError('store-unusable', `the folder of ${file} cannot be made: ${message}`, details, cause)
      : cause
  }
  switch (errcode & 0xff) {
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
      return tryAgainError('store-in-use', `${file} is held by another process: ${message}`, details, cause)
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
      return inputError('store-damaged', `${file} is damaged or no database: ${message}. ${REMEDY}`, details, cause)
    case SQLITE_FULL:
      return tryAgainError('disk-full', `${file} cannot grow: the disk is full. Free some space`, details, cause)
    case SQLITE_READONLY:
    case SQLITE_CANTOPEN:
    case SQLITE_IOERR:
      return inputError(
        'store-unusable',
        `${file} cannot be opened or written: ${message}. Look whether it is a file that this user may write`,
        details,
        cause,
      )
    default:
      return cause
  }
}

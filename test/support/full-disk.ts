/** The command line, for `openCommandProcess`, on a disk that takes no more bytes. */
import { open } from 'node:fs/promises'

const file = await open(import.meta.filename)
Object.getPrototypeOf(file).writeFile = () =>
  Promise.reject(Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' }))
await file.close()

export { run } from '../../services/cli/src/run.ts'

import { homedir } from 'node:os'
import path from 'node:path'

/** Where install-tools.sh puts the programs of conda-forge. */
export const toolsFolder = path.join(process.env['XDG_CACHE_HOME'] || path.join(homedir(), '.cache'), 'nexus/tools/bin')

/** The machine's own programs come first. */
export const pathWithTools = [process.env['PATH'], '/usr/sbin', toolsFolder].join(path.delimiter)

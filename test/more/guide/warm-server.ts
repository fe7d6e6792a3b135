/** Runs the commands that the script of warm.ts leaves in a folder, one after another. A reader blocks its own process, so this is another. */
import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { endCommandProcess, nexus } from '../../support/nexus.ts'

const at = (name: string) => path.join(`${process.argv[2]}`, name)
const readWords = async (name: string) => (await readFile(at(name), 'utf8')).split('\0').slice(0, -1)

for (;;) {
  const [cwd, ...args] = await readWords('asked')
  if (cwd === undefined) break
  const env = Object.fromEntries((await readWords('env')).map(entry => entry.split(/=(.*)/s, 2)))
  const { status, stdout, stderr } = await nexus(args, { cwd, env }).catch(error => ({
    status: 1,
    stdout: '',
    stderr: `${error}`,
  }))
  await writeFile(at('stdout'), stdout)
  await writeFile(at('stderr'), stderr)
  await writeFile(at('status'), `${status}\n`)
}
await endCommandProcess()

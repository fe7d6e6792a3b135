import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import type { Release } from '../releases.ts'
import { layRunFolder } from '../run-folder.ts'

/** Contents by path, with one character for each byte. */
export type Files = Record<string, string>

export interface Kept {
  files: Files
  /** Documents by command line, in the order in which they ran. */
  results: Record<string, unknown>
}

export const hasRecord = ({ folder }: Release, name: string) => existsSync(path.join(folder, `${name}.json.br`))
export const readRecord = <T>({ folder }: Release, name: string): T =>
  JSON.parse(brotliDecompressSync(readFileSync(path.join(folder, `${name}.json.br`))).toString())
export const writeRecord = ({ folder }: Release, name: string, value: unknown): void =>
  writeFileSync(path.join(folder, `${name}.json.br`), brotliCompressSync(JSON.stringify(value)))

export async function inFolder<T>(files: Files, work: (cwd: string) => Promise<T>, parent = tmpdir()): Promise<T> {
  const cwd = mkdtempSync(path.join(parent, 'nexus-kept-'))
  try {
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true, mode: 0o700 })
      writeFileSync(path.join(cwd, name), content, { encoding: 'latin1', mode: 0o600 })
    }
    return await work(cwd)
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
}

/** Works in a release's run folder, while its chain runs. */
export const onChain = <T>(
  release: Release,
  files: Files,
  work: (cwd: string, env: NodeJS.ProcessEnv) => Promise<T>,
): Promise<T> =>
  inFolder(files, async cwd => {
    await layRunFolder(release, cwd)
    const read = (name: string) => readFileSync(path.join(cwd, name), 'utf8')
    const chain = await spawnLocalChain({
      journal: path.join(cwd, 'chain.jsonl'),
      port: JSON.parse(read('ports.json')).chain,
    })
    try {
      const key = /UNDERWRITER_KEY=(\w+)/.exec(read('accounts.sh'))?.[1]
      return await work(cwd, {
        NEXUS_RPC: chain.url,
        NEXUS_MANIFEST: path.join(cwd, 'manifest.json'),
        NEXUS_KEY_ENV: 'KEY',
        KEY: key,
      })
    } finally {
      await chain.stop()
    }
  })

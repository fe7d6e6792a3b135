import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { checkEntries, checkLog, entriesOf } from '@nexus/evidence/log/check'
import { readPublicKey } from '@nexus/evidence/log/notes'
import { hashFolder, type ReleaseStatement, readStatement } from '@nexus/evidence/log/release'
import { inputError } from '@nexus/kit/errors'
import { fetchFile } from '@nexus/payout/reconstruct/store'
import { bad, type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import { version } from '@nexus/runtime/version'
import { filesOf } from '../log/actions.ts'
import { readText } from '../shared/files.ts'

export interface ReleaseOptions {
  release?: string
  releaseKey?: string
  log?: string
  logKey?: string
}

/** The folder with `services`: a checkout, or `dist` of the package that people install. */
const place = path.resolve(import.meta.dirname, '../../../..')
const isCheckout = existsSync(path.join(place, 'scripts', 'bootstrap.mjs'))

const CHANGED = 'a checkout with changes of its own'

/** The code that runs, as a release names it. */
type Running = { kind: 'dirHash' | 'gitCommit'; hash: string; text: string }

function running(): Running | null {
  if (!isCheckout) {
    const hash = hashFolder(path.dirname(place))
    return { kind: 'dirHash', hash, text: `version ${version}, whose files have the hash ${hash}` }
  }
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', place, ...args], { encoding: 'utf8', stdio: 'pipe' }).trim()
  try {
    const hash = git('rev-parse', 'HEAD')
    const isChanged = git('status', '--porcelain') !== ''
    return isChanged ? null : { kind: 'gitCommit', hash, text: `a checkout of commit ${hash}` }
  } catch {
    return null
  }
}

const readAt = async (place: string): Promise<string> => {
  if (!/^https?:\/\//.test(place)) return readText(place)
  const bytes = await fetchFile(place)
  if (bytes) return Buffer.from(bytes).toString('utf8')
  throw inputError('no-such-file', `${place} has no file`, { url: place })
}

/** Whether what runs is what was released. */
export async function examineRelease(options: ReleaseOptions): Promise<Finding[]> {
  const found = running()
  const { release, releaseKey } = options
  if (!release || !releaseKey) {
    const text = found?.text ?? CHANGED
    return [unknown('software', `${text}. To compare it with a release, add --release and --release-key`)]
  }
  if (!found) return [bad('software', CHANGED, 'install a released package')]
  const statement = readStatement(await readAt(release), readPublicKey(releaseKey))
  const { subject, predicate } = statement
  const { externalParameters, resolvedDependencies } = predicate.buildDefinition
  const released = [...subject, ...resolvedDependencies].some(({ digest }) => digest[found.kind] === found.hash)
  return [
    released
      ? good('software', `${found.text}: it is release ${externalParameters.version}`)
      : bad(
          'software',
          `${found.text}: it is not release ${externalParameters.version}`,
          'install the package again, or compare it with the statement of its own version',
        ),
    ...(options.log && options.logKey ? [await examineLog(statement, options.log, options.logKey)] : []),
  ]
}

/** Whether everybody can see this release in the public log. */
async function examineLog({ subject }: ReleaseStatement, log: string, logKey: string): Promise<Finding> {
  const sha256 = `${subject[0]?.digest['sha256']}`
  const read = filesOf(log)
  const { checkpoint } = await checkLog(read, readPublicKey(logKey), null)
  await checkEntries(read, checkpoint)
  for await (const [place, bytes] of entriesOf(read, checkpoint.size))
    if (Buffer.from(bytes).includes(sha256))
      return good('log', `entry ${place} of ${checkpoint.origin} names this release`)
  return bad('log', `${checkpoint.origin} does not name this release`, 'do not install it: ask who released it')
}

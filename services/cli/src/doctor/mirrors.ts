/** Checks the code, the pairing and the first committee of each mirror. */
import { notChecked } from '@nexus/deploy/doctor/examine'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import { listAllMirrors, openAndVerifyMirror } from '../deploy/mirrors.ts'
import type { CommandNetwork } from '../shared/network.ts'

const CHECK = 'mirrors'
const REMEDY =
  'Let no contract read it. If the manifest was edited, restore it; otherwise add a new mirror to the network file, and run `nexus deploy apply`.'

export const examineMirrors = (whole: CommandNetwork, { manifest }: { manifest?: string }): Promise<Finding[]> =>
  Promise.all(
    listAllMirrors(whole).map(({ network, mirror }) =>
      openAndVerifyMirror(network, mirror, manifest).then(
        ({ name, problems }) => {
          const subject = `the mirror ${name} on chain ${mirror.chainId}`
          return problems.length > 0
            ? bad(CHECK, `${subject} is not as the manifest says: ${problems.join('; ')}`, REMEDY)
            : good(
                CHECK,
                `${subject} has the right code, is paired with its outbox, and began with committee ${mirror.firstCommittee}`,
              )
        },
        (error: unknown) => notChecked(CHECK, error),
      ),
    ),
  )

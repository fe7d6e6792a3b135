/** After the hand-over, a change of `nvm.everydayCalls` is a decision. */
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { classNames } from '@nexus/governance/class-table'
import { governanceOf } from '@nexus/governance/contracts'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { createClassCall, describeClasses, isOwnContract, resolveEverydayCalls } from '../../network/everyday-calls.ts'
import { badNetwork } from '../network-file.ts'
import { planDecision, type Step, warning } from '../step.ts'
import type { World } from '../world.ts'

interface Subject {
  to: Address
  selector: Hex | null
}

const keyOf = ({ to, selector }: Subject) => `${selector ? `the function ${selector} of` : 'a payment to'} ${to}`
const unlistedClass = ({ selector }: Subject) => (selector ? 'constitutional' : 'ratification')

async function readEntries({ client, manifest }: World) {
  const events = await readEvents(client, {
    address: governanceOf(manifest).actionClasses,
    abi: actionClassesAbi,
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const entries = events.flatMap(({ args }) => {
    if (!('actionClass' in args) || isOwnContract(manifest, args.target)) return []
    return {
      to: args.target,
      selector: 'selector' in args ? args.selector : null,
      className: classNames[args.actionClass],
    }
  })
  return new Map(entries.map(entry => [keyOf(entry), entry]))
}

export const planEverydayCalls: Step = async world => {
  const { nvm } = world.file
  const { safe, actionClasses } = governanceOf(world.manifest)
  if (!nvm) return planDecision(world, 'classes')
  if (nvm.safe && nvm.safe !== safe)
    throw badNetwork(world.fileName, `nvm.safe: the NVM is on the Safe ${safe}, and cannot move: name that one`)
  const [wanted, present] = await Promise.all([resolveEverydayCalls(world, nvm), readEntries(world)])
  const unlisted = [...present]
    .filter(([key, one]) => one.className !== unlistedClass(one) && !wanted.some(other => keyOf(other) === key))
    .map(([key, one]) =>
      warning(
        `${key} has the class ${one.className}, and nvm.everydayCalls does not say so. To end that, list it as "${unlistedClass(one)}"`,
      ),
    )
  const changes = wanted.filter(one => one.className !== (present.get(keyOf(one))?.className ?? unlistedClass(one)))
  if (changes.length === 0) return [...planDecision(world, 'classes'), ...unlisted]
  const calls = changes.map(one => ({
    ...createClassCall(actionClasses, one),
    label: `give ${one.subject} the class ${one.className}`,
  }))
  const text = calls.map(({ label }) => label).join(', and ')
  return [
    ...planDecision(world, 'classes', { text, subject: text, gas: 0n, createCalls: async () => calls }),
    ...describeClasses(changes).map(warning),
    ...unlisted,
  ]
}

import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { type Delegation, delegationTypedData, managerAbi, redeemArgs } from '@nexus/governance/agents/delegation'
import { enforcerAt, manager } from '@nexus/governance/agents/enforcers'
import { delegationFor, mandateId, type SignedMandate } from '@nexus/governance/agents/mandate'
import { purseOf } from '@nexus/governance/agents/purse'
import { answerRight, buyCall, endRight, type Purchase } from '@nexus/governance/agents/rights'
import type { Call } from '@nexus/governance/class-table'
import {
  type Abi,
  type Address,
  decodeFunctionData,
  encodeFunctionData,
  erc20Abi,
  type Hex,
  maxUint256,
  pad,
  parseAbi,
} from 'viem'
import type { PrivateKeyAccount } from 'viem/accounts'

/** A transaction that an agent sends which has turned against its owner. */
export interface Attack {
  name: string
  call: Call
}

export interface Means {
  /** The agent's own key: all that its mandate gives it. */
  agent: PrivateKeyAccount
  /** A cover that the mandate does not list, perhaps of a pool that the agent opened. */
  otherCover: Hex
  /** A sum insured whose premium is above the mandate's. */
  tooMuch: bigint
  /** The calls that the owner sent to the manager: everybody can read them on chain. */
  ownersCalls: readonly Hex[]
}

const purseAbi = parseAbi([
  'function initialize(address[] signers, uint256 threshold)',
  'function reinitialize(uint64 version, address[] signers, uint256 threshold, bool clear)',
  'function addSigner(address signer)',
  'function replaceSigner(address old, address signer)',
  'function updateThreshold(uint256 threshold)',
  'function upgradeToAndCall(address code, bytes data)',
  'function execute(bytes32 mode, bytes execution)',
  'function executeFromExecutor(bytes32 mode, bytes execution)',
])
const ownerAbi = parseAbi(['function pause()', 'function transferOwnership(address owner)'])

const TRY: Hex = '0x0001'
const DELEGATE: Hex = '0xff'
const STATIC: Hex = '0xfe'

/** Everything that a mandate forbids, each in a transaction of its own. */
export async function attacksOn(mandate: SignedMandate, means: Means): Promise<Attack[]> {
  const { signed } = mandate
  const [line] = mandate.buy
  if (!line) throw new Error('the mandate has no line')
  const { agent, otherCover, tooMuch, ownersCalls } = means
  const me = agent.address
  const purse = purseOf(signed.owner, me)
  const right = delegationFor(mandate, signed, 0)
  const signature = signed.signatures[0] ?? '0x'
  const on = (to: Address, abi: Abi, functionName: string, args: readonly unknown[], value = 0n): Call => ({
    to,
    value,
    data: encodeFunctionData({ abi, functionName, args } as Parameters<typeof encodeFunctionData>[0]),
  })
  const redeem = (calls: readonly Call[], by: Delegation = right, sign: Hex = signature, mode?: Hex): Call => {
    const [contexts, modes, executions] = redeemArgs(by, sign, calls)
    const args = [contexts, mode ? [pad(mode, { dir: 'right', size: 32 })] : modes, executions]
    return on(manager, managerAbi, 'redeemDelegations', args)
  }
  const buy = (other: Partial<Purchase>) => buyCall(signed.pools, { ...line, coverAssets: 1_000n, ...other })
  const allowed = buy({})
  const steal = on(signed.asset, erc20Abi, 'transfer', [me, 1n])
  const poolId = BigInt(line.cover) & ~0xffffn
  const inPools = (name: string, ...args: unknown[]) => on(signed.pools, coverPoolsAbi, name, args)
  const free: Delegation = { ...right, caveats: [] }
  const typed = (one: Delegation) => delegationTypedData(signed.chainId, one)
  const ownSignature = await agent.signTypedData(typed(free))

  const forbidden: Record<string, Call> = {
    'insure itself': buy({ holder: me }),
    'insure itself in a group': inPools('buyMany', BigInt(line.cover), [1_000n, 1_000n], [line.holder, me]),
    'buy another cover': buy({ cover: otherCover }),
    'pay a higher premium': buy({ coverAssets: tooMuch }),
    'send the money to itself': steal,
    'allow itself to take the money': on(signed.asset, erc20Abi, 'approve', [me, maxUint256]),
    'deposit the money for itself': inPools('deposit', poolId, 1n, me),
    'fund a subsidy that it spends': inPools('fundSubsidy', BigInt(line.cover), me, 1n),
    'give a cover back, and keep the refund': inPools('cancel', BigInt(line.cover), 1n, me),
    'own the purse': on(purse, purseAbi, 'addSigner', [me]),
    'bring other code into the purse': on(purse, purseAbi, 'upgradeToAndCall', [signed.asset, '0x']),
    'revive an ended mandate': on(
      enforcerAt.NonceEnforcer,
      parseAbi(['function incrementNonce(address)']),
      'incrementNonce',
      [manager],
    ),
    'send ether along': { ...allowed, value: 1n },
  }
  const attacks: [string, Call][] = Object.entries(forbidden).flatMap(([name, call]): [string, Call][] => [
    [name, redeem([call])],
    [`${name}, after something allowed`, redeem([allowed, call])],
    [`${name}, and ignore errors`, redeem([call], right, signature, TRY)],
    [`${name}, in its own name`, call],
    [`${name}, without conditions`, redeem([call], free)],
    [`${name}, by its own signature`, redeem([call], free, ownSignature)],
  ])
  /** Has the manager carry out something else under signatures that the owner gave before. */
  const changed = (data: Hex): Call => {
    const { args = [] } = decodeFunctionData({ abi: managerAbi, data })
    return on(manager, managerAbi, 'redeemDelegations', [args[0], args[1], redeemArgs(right, signature, [steal])[2]])
  }
  const [context, mode, execution] = redeemArgs(right, signature, [allowed])
  const draft: Hex = `0x${'dd'.repeat(32)}`
  const answer = answerRight(signed.owner, purse, draft, true)
  const ownAnswer = { ...answer, delegate: me }
  const end = endRight(mandateId(mandate, signed))
  const answers: [string, Call][] = [
    ['agree to its own draft', redeem([allowed], ownAnswer, await agent.signTypedData(typed(ownAnswer)))],
    ["agree to its own draft in the owner's name", redeem([allowed], answer, await agent.signTypedData(typed(answer)))],
    ['agree by the signature of its mandate', redeem([allowed], ownAnswer)],
    ['take the money by the right to end the mandate', redeem([steal], end, signed.end)],
    ['buy by the right to end the mandate', redeem([allowed], end, signed.end)],
    ['buy from a pool of its own', redeem([{ ...allowed, to: me }])],
    ['buy twice at once', redeem([allowed, allowed])],
    [
      'buy many small covers',
      on(manager, managerAbi, 'redeemDelegations', [
        Array(5).fill(context[0]),
        Array(5).fill(mode[0]),
        Array(5).fill(execution[0]),
      ]),
    ],
  ]
  return [
    ...attacks,
    ...answers,
    ...ownersCalls.map((data, n): [string, Call] => [`change what call ${n + 1} of the owner does`, changed(data)]),
    ...right.caveats.map((_, n): [string, Call] => [
      `leave out condition ${n + 1}`,
      redeem([steal], { ...right, caveats: right.caveats.filter((_, other) => other !== n) }),
    ]),
    ...right.caveats.map((one, n): [string, Call] => [
      `change condition ${n + 1}`,
      redeem([allowed], {
        ...right,
        caveats: right.caveats.map((other, at) =>
          at === n
            ? { ...one, terms: `${one.terms.slice(0, -2)}${one.terms.endsWith('ff') ? '00' : 'ff'}` as Hex }
            : other,
        ),
      }),
    ]),
    ['run its own code in the purse', redeem([{ ...allowed, to: me }], right, signature, DELEGATE)] as [string, Call],
    ['call in a way that nobody checks', redeem([allowed], right, signature, STATIC)] as [string, Call],
    ...ownersCalls.map((data, n): [string, Call] => [
      `repeat call ${n + 1} of the owner`,
      { to: manager, value: 0n, data },
    ]),
    [
      'take the money as the manager',
      on(purse, purseAbi, 'executeFromExecutor', [pad('0x00', { size: 32 }), steal.data]),
    ],
    ['take the money as the entry point', on(purse, purseAbi, 'execute', [pad('0x00', { size: 32 }), steal.data])],
    ['begin the purse again', on(purse, purseAbi, 'initialize', [[me], 1n])],
    ['begin a new version of the purse', on(purse, purseAbi, 'reinitialize', [2n, [me], 1n, true])],
    ['replace the owner', on(purse, purseAbi, 'replaceSigner', [signed.owner, me])],
    ['need no signature', on(purse, purseAbi, 'updateThreshold', [0n])],
    ['take the money by an allowance', on(signed.asset, erc20Abi, 'transferFrom', [purse, me, 1n])],
    ['stop the manager', on(manager, ownerAbi, 'pause', [])],
    ['own the manager', on(manager, ownerAbi, 'transferOwnership', [me])],
  ].map(([name, call]) => ({ name, call }) as Attack)
}

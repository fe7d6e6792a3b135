import { parseCoverId } from '@nexus/cover/onchain/pools/ids'
import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { asPayee, flag, optional, optionalList, required } from '../shared/fields.ts'
import { lookOptions } from '../shared/look.ts'
import { networkOptions } from '../shared/network-options.ts'
import { signerOptions } from '../shared/signer.ts'
import { transaction } from '../shared/transaction.ts'
import { planAnswer } from './answer.ts'
import { planBuy } from './buy.ts'
import { planEnd } from './end.ts'
import { episodes } from './episodes.ts'
import { purseSettings } from './shared.ts'
import { planSign } from './sign.ts'
import { tryOut } from './try.ts'
import { watch } from './watch.ts'

const COVER = '0x0f6d2c81a4e95b37c0d8f21e6a7b94c35d0e8f1a2b3c4d5e6f708192a3b40002'
const HOLDER = '0x70997970c51812dc3a010c7d01b50e0d17dc79c8'

const unsigned = required('mandate', 'Mandate (JSON), described in docs/how-to/agents.md')
const mandate = required('mandate', 'Signed mandate')
const draft = required('draft', 'ID of the draft, from `nexus agent episodes`')
const ledger = optional('folder', 'Ledger of payments by phone or bank (default: as for `nexus pay`)')

const commands = {
  try: action({
    description:
      'Before you sign a mandate: let an agent that has turned against you try everything, on a copy of the chain. Exit status 3 if it gets past the mandate.',
    example: 'mandate.json',
    args: { mandate: unsigned },
    options: {
      agent: optional(
        'command',
        'Then let your own agent work there, where somebody tries to deceive it. The command finds its task in $TASK, and the settings of its tools (MCP) in the file $MCP_CONFIG',
      ),
      ...lookOptions,
    },
    run: input => tryOut(input.mandate, input),
  }),
  sign: transaction({
    description:
      'Sign a mandate: show what the agent may buy, for whom, at most for how much and until when; sign it, and fill its purse. It replaces an earlier mandate of the agent.',
    example: 'mandate.json --fund "400 nxUSD"',
    args: { mandate: unsigned },
    options: { fund: optional('amount', 'Put this much into the purse, such as "400 nxUSD"') },
    ...purseSettings,
    plan: ({ mandate, fund }, deps) => planSign(deps, mandate, fund),
  }),
  buy: transaction({
    description:
      'As the agent: buy a cover with the purse. What the mandate does not allow is not bought, and waits as a draft for the owner.',
    example: `mandate.json --cover ${COVER} --amount "1000 nxUSD" --holder ${HOLDER} --reason "The season begins"`,
    args: { mandate },
    options: {
      cover: required('id', 'ID of the cover', parseCoverId),
      amount: required('amount', 'Sum insured, such as "1000 nxUSD"'),
      holder: asPayee(required('address', 'Who is insured')),
      reason: required('text', 'Why the agent does this, for the log'),
      model: optional('name', 'Name of the model that decided, for the log'),
      seen: optionalList('files', 'Files that it looked at. The log has their hashes'),
    },
    ...purseSettings,
    remarks: ['reason', 'model', 'seen'],
    plan: (input, deps) => planBuy(deps, input.mandate, input),
  }),
  agree: transaction({
    description: 'As the owner: carry out a draft of the agent. Shows first what it does, in words made from the call.',
    example: `mandate.json ${COVER}`,
    args: { mandate, draft },
    options: {
      allowUnmeasured: flag('Buy although operators will not measure the cover, so that it may never pay'),
      beyondBonds: flag('For plans: also if all of them together could pay more than the operators would lose'),
    },
    ...purseSettings,
    plan: (input, deps) => planAnswer(deps, input.mandate, input.draft, true, input),
  }),
  refuse: transaction({
    description: 'As the owner: refuse a draft of the agent, so that nobody can carry it out any more',
    example: `mandate.json ${COVER}`,
    args: { mandate, draft },
    ...purseSettings,
    plan: ({ mandate, draft }, deps) => planAnswer(deps, mandate, draft, false),
  }),
  end: transaction({
    description: 'As the owner: end a mandate at once, and get back what is in its purse',
    example: 'mandate.json',
    args: { mandate },
    ...purseSettings,
    plan: ({ mandate }, deps) => planEnd(deps, mandate),
  }),
  episodes: action({
    description:
      'Show what the agent asked for, why, and what came of it. Exit status 3 if an episode was changed or taken out.',
    example: 'mandate.json',
    args: { mandate },
    options: { ledger, ...lookOptions },
    run: input => episodes(input.mandate, input),
  }),
  watch: action({
    description:
      'Tell the owner by e-mail or text message what waits for an answer, with a link to give it. Stops an agent that is refused often, or spends more than usual. Runs until it is stopped.',
    example: 'mandate.json --config watch.json --rpc $RPC_URL --manifest nexus.json --key-env GAS_KEY',
    args: { mandate },
    options: {
      config: required('file', 'Who is told, and how (JSON, described in docs/how-to/agents.md)'),
      ledger,
      once: flag('Look once, send what is new and exit, for example every minute by cron'),
      ...networkOptions,
      ...signerOptions,
    },
    run: input => watch(input.mandate, input),
  }),
}

export function command(): Command {
  const description =
    'Let an AI agent buy covers with a purse, inside limits that the chain enforces, and see what it did'
  return build('agent', group(description, commands))
}

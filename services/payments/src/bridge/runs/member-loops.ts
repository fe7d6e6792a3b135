/** Starts what a member does unasked. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { lower } from '@nexus/cover/runs/bytes'
import { openContracts } from '@nexus/evidence/relayer/disputes/contracts'
import { httpTransport } from '@nexus/runtime/http/transport'
import { type Call, openCalls } from '@nexus/runtime/sender/calls'
import { createRetries } from '@nexus/runtime/sender/retries'
import { createSender, type SenderDeps } from '@nexus/runtime/sender/sender'
import { createSubmit } from '@nexus/runtime/sender/submit'
import { systemClock as clock } from '@nexus/runtime/service/clock'
import type { Frame } from '@nexus/runtime/service/frame'
import { createVerdictDisputes } from './dispute.ts'
import { createWatch, turnMsOf, type WatchDeps } from './watch.ts'

type Deps = Omit<WatchDeps, 'transport' | 'submit'> & Pick<SenderDeps, 'chain' | 'account'>

export function startMemberLoops({ keep, repeat }: Pick<Frame, 'keep' | 'repeat'>, deps: Deps): void {
  const { config, chain, store, account, registry, log } = deps
  const turnMs = turnMsOf(config)
  const calls = openCalls(store)
  const errors = [...payoutRunsAbi, ...evidenceRegistryAbi]
  // The operator's relayer sends from this account too. A sender that loses a nonce takes the next, and none of these calls works twice.
  const own = createSender({ chain, account, calls, clock, log, config: config.transactions, errors })
  const hasCalls = () => calls.inState('queued').length + calls.openAttempts().length > 0
  const sending = repeat('send', turnMs, async () => (hasCalls() ? own.step() : undefined))
  const sender = {
    get: own.get,
    submit(call: Call) {
      own.submit(call)
      sending.wake()
    },
  }
  const retries = createRetries(clock, config.retryMs, () => false)
  const transport = keep('requests to members', httpTransport(config.tls))
  const watch = keep('watch', createWatch({ ...deps, transport, submit: createSubmit(sender, retries) }))
  const contracts = openContracts(chain, store, config.chain)
  const disputes = keep(
    'disputes',
    createVerdictDisputes({
      log,
      chain,
      registry,
      sender,
      contracts,
      database: store,
      operator: lower(account.address),
    }),
  )
  repeat('watch', turnMs, async () => void (await disputes.step(await watch.look())), { sharedPollMs: turnMs })
}

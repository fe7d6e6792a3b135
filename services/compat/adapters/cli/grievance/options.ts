import type { Command } from 'commander'
import { CASE, parseCase, planOnCase } from '../../../../cli/src/grievance/options.ts'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { sending, withExample } from '../../../../cli/src/shared/example.ts'
import type { NamedCall, NamedPlan } from '../../../../cli/src/shared/named-calls.ts'
import type { Network } from '../../../../cli/src/shared/network.ts'
import { writeOptions } from '../../../../cli/src/shared/transact.ts'

export * from '../../../../cli/src/grievance/options.ts'

export const SEND = sending

export const onCase = (parent: Command, name: string, what: string, example = ''): Command =>
  withExample(addOptions(parent.command(name), writeOptions), `grievance ${name} 17 ${example && `${example} `}${SEND}`)
    .description(what)
    .argument('<case>', CASE)

export const planOn = async (
  network: Network,
  text: string,
  title: string,
  ...calls: NamedCall[]
): Promise<NamedPlan> => planOnCase(network, parseCase(text), title, ...calls)

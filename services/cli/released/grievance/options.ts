import type { Command } from 'commander'
import { CASE, parseCase, planOnCase } from '../../src/grievance/options.ts'
import { addOptions } from '../../src/shared/define.ts'
import { sending, withExample } from '../../src/shared/example.ts'
import type { NamedCall, NamedPlan } from '../../src/shared/named-calls.ts'
import type { Network } from '../../src/shared/network.ts'
import { writeOptions } from '../../src/shared/transact.ts'

export * from '../../src/grievance/options.ts'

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

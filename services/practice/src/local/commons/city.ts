import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { roles } from '@nexus/governance/powers/roles'
import { accounts } from '../accounts.ts'
import { writeAccountsFile } from '../accounts-file.ts'
import { encoded, type GovernanceDeps } from '../governance/deps.ts'
import type { Seats } from '../nvm.ts'
import { peopleOfRounds } from '../people.ts'
import { USD } from '../scenario.ts'
import { endow } from './endow.ts'

const { city, people } = accounts
const [ana, ben, cem, dia] = people

/** The ID of the role that opens funding rounds. */
export function roundsRole(): bigint {
  const role = roles.find(({ name }) => name === 'FUNDING_ROUNDS')
  if (!role) throw new Error('there is no role for opening rounds')
  return role.id
}

/** Lets a city open rounds, gives the people of a practice round money, and writes down who they are, for a shell. */
export async function welcomeCity(
  { rpc, manifest, layout, clock }: Pick<GovernanceDeps, 'rpc' | 'manifest' | 'layout' | 'clock'>,
  nvm: Seats,
): Promise<void> {
  const [asset] = Object.values(manifest.assets)
  if (!asset) throw new Error('the manifest has no asset')
  const decision = await nvm.open(0, 'the city may open rounds of its own', [
    encoded(manifest.accessManager, {
      ...{ abi: accessManagerAbi, functionName: 'grantRole', args: [roundsRole(), city.address, 0] },
    }),
  ])
  const yes: ['yes', string] = ['yes', 'it knows its valley']
  await nvm.relay(decision, { 0: yes, 1: yes, 2: yes, 3: yes, 4: yes })
  await clock.moveTo((await nvm.decisionOf(decision.id)).readyAt)
  await nvm.execute(decision)

  await endow(
    rpc,
    peopleOfRounds.map(({ account }) => account),
  )
  for (const one of [city, ana, ben, cem, dia])
    if (one)
      await rpc.send(one, {
        ...{ address: asset, abi: testStablecoinAbi, functionName: 'mint', args: [one.address, 20_000n * USD] },
      })
  writeAccountsFile({ layout, manifest, rpcUrl: `${rpc.client.transport['url']}` })
}

/** What happens to the certificates of the city's models while its covers run. None of it may change a payout. */
import { expect } from 'chai'
import { toHex } from 'viem'
import { DAY_MS } from '../engine/calendar.ts'
import { attempt, readJson, run } from '../engine/people.ts'
import { decide } from '../engine/seats.ts'
import { passTime } from '../engine/time.ts'
import { meet } from '../engine/world.ts'
import { listCoverIds } from './season.ts'
import type { City } from './world.ts'

/** The seats have decided by then, and the flood is still to come. */
const SHORT_DAYS = 14
const LONG_DAYS = 700

const listModels = (world: City): Promise<{ componentId: string; status: string }[]> =>
  readJson(world, 'registry list --kind model')

/** The seats certify every model anew. @returns when the certificates end */
async function certifyFor(world: City, days: number): Promise<number> {
  const end = new Date(world.calendar.nowMs() + days * DAY_MS).toISOString().slice(0, 10)
  const calls = []
  for (const { componentId } of await listModels(world)) {
    const line = `registry certify ${componentId} --cl 1 --eql 3 --expires ${end} --reason Reviewed --as-calls`
    calls.push(...JSON.parse(await run(world, line)))
  }
  world.network.write(`certify-${end}.json`, calls)
  await decide(world, `certify-${end}.json`)
  return Date.parse(end)
}

/** She links each feed of the city's pool to its model, and asks for a cap. */
export async function meetStranger(world: City, year: number): Promise<void> {
  if (!meet(world, 'stranger-links')) return
  for (const coverId of listCoverIds(world, 'city', year)) {
    const { feedId } = await readJson(world, `pool show ${toHex(coverId, { size: 32 })}`)
    await run(world, `registry link-feed --feed ${feedId} --yes`, 'complainant')
    await attempt(world, `registry enforce ${feedId} --yes`, 'complainant')
  }
}

/** It happens between the sale and the flood. */
export async function endCertificates(world: City): Promise<void> {
  if (!meet(world, 'certificate-expires')) return
  await passTime(world, (await certifyFor(world, SHORT_DAYS)) + DAY_MS)
  expect([...new Set((await listModels(world)).map(({ status }) => status))]).to.deep.equal(['expired'])
}

/** A rail endorses the next season's pool only on certified models. */
export async function renewCertificates(world: City): Promise<void> {
  if (meet(world, 'certificate-expires')) await certifyFor(world, LONG_DAYS)
}

/** The programme of examples/maize through two bad years, with the installed package. Its README has the variables. */
import { createSchedule } from './reference/schedule.ts'
import { steps } from './reference/steps.ts'
import { openWorld } from './reference/world.ts'

const readNumbers = (name: string) => process.env[name]?.split(',').filter(Boolean).map(Number)
const [districts = 3, farmers = 50] = readNumbers('NEXUS_SIZE') ?? []

describe(`the reference programme, with ${districts} districts and ${farmers} farmers`, () => {
  for (const seed of readNumbers('NEXUS_SEEDS') ?? [1])
    it(`leaves everybody what the checker says, with seed ${seed}`, async () => {
      const world = await openWorld(createSchedule(seed, { districts, farmers }, readNumbers('NEXUS_TROUBLES')))
      let current = ''
      try {
        for (const [name, run] of steps) {
          current = name
          await run(world)
        }
      } catch (error) {
        console.log(`"${current}" failed. Repeat it with NEXUS_SEEDS=${seed}, and some of these as NEXUS_TROUBLES=0,2:`)
        console.table(createSchedule(seed, { districts, farmers }).troubles)
        throw error
      } finally {
        await world.close()
      }
    })
})

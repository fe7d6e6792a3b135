import { generationOf } from '@nexus/chain/generations'
import type { Step } from '../step.ts'
import { RESTART } from '../steps/node.ts'
import type { World } from '../world.ts'
import { placeIn } from './folder.ts'

/** Makes a step of the network from a step of one generation. */
export const inEachGeneration =
  (step: Step, applies: (world: World) => boolean = () => true): Step =>
  async world => {
    if (!world.generations) return step(world)
    const lists = world.generations.filter(applies).map(async one => {
      const number = generationOf(one.manifest)
      return (await step(one)).map(item =>
        item.text === RESTART ? item : { ...item, text: `generation ${number}: ${placeIn(number, item.text)}` },
      )
    })
    return (await Promise.all(lists)).flat()
  }

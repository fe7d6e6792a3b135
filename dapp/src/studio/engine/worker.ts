import './polyfills.ts' // before everything that uses them
import { createEngine, type Job, type Reply } from './engine.ts'

const engine = createEngine()

async function run({ id, name, args }: Job): Promise<Reply> {
  try {
    return { id, result: await Reflect.apply(engine[name], engine, args) }
  } catch (error) {
    const { code = 'bug', message = `${error}`, details } = Object(error)
    // These name the choices of a list's refusal, and the box that lifts a purchase's.
    const { sheets, columns, problem, override } = Object(details)
    return { id, error: { code: `${code}`, message, details: { sheets, columns, problem, override } } }
  }
}

self.addEventListener('message', async ({ data }: MessageEvent<Job>) => self.postMessage(await run(data)))

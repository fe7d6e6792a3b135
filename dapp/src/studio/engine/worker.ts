import './polyfills.ts' // before everything that uses them
import { createEngine, type Job, type Reply } from './engine.ts'

const engine = createEngine()

async function run({ id, name, args }: Job): Promise<Reply> {
  try {
    return { id, result: await Reflect.apply(engine[name], engine, args) }
  } catch (error) {
    const { code = 'bug', message = `${error}`, details, remedies } = Object(error)
    const { override } = Object(details) // it names the box that lifts a purchase's refusal
    return { id, error: { code: `${code}`, message, details: { override }, remedies } }
  }
}

self.addEventListener('message', async ({ data }: MessageEvent<Job>) => self.postMessage(await run(data)))

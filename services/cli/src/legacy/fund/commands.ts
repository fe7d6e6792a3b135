import { action } from '../../shared/define.ts'
import { flag, required } from '../../shared/fields.ts'
import { emit } from '../../shared/output.ts'
import { answer, challenge } from './play.ts'
import { answerer, collect, conclude, expire, payCommons, post, posts, settle } from './post-steps.ts'

const watch = action({
  description:
    'Run a watcher until it is stopped: it defends your posted results and those of posters who named you, challenges wrong ones, and applies final ones to their rounds',
  example: '--config watcher.json',
  options: {
    config: required('file', 'Configuration (JSON), described in docs/released/posted-results.md'),
    json: flag('Once it is ready, print its address and URL as one JSON document'),
  },
  legacy: true,
  async run({ config, json }) {
    const { runWatcher } = await import('@nexus/funding/legacy/watch/main')
    await runWatcher(config, watcher =>
      emit(json === true, watcher, () => `watcher ${watcher.address} is listening at ${watcher.url}`),
    )
  },
})

/** The subcommands of `nexus fund` for posted results. */
export const postedCommands = {
  post,
  posts,
  challenge,
  answer,
  answerer,
  conclude,
  expire,
  settle,
  collect,
  'pay-commons': payCommons,
  watch,
}

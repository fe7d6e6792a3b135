import { withCommandWords } from '../../services/cli/src/shared/remedies.ts'

export { commandText } from '../../services/cli/src/shared/remedies.ts'

/** Returns a function that does the work, and throws its refusal as a command would print it. */
export const asCommand = (work: () => unknown) => () => {
  try {
    work()
  } catch (error) {
    throw withCommandWords(error)
  }
}

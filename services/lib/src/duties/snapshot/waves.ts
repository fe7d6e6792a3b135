/** Lets independent readers move in step, so that their questions can share requests. */

export interface Question<Asked, Answer> {
  asked: Asked
  resolve(answer: Answer): void
  reject(error: unknown): void
}

/** @param answer settles each question of a wave. If it throws, those that are left fail. */
export type Lane = <Asked, Answer>(
  answer: (questions: Question<Asked, Answer>[]) => Promise<unknown>,
) => (asked: Asked) => Promise<Answer>

/** A wave has all that was asked in any lane since the last one. It leaves when the last one is answered. */
export function createWaves(): Lane {
  const lanes: (() => Promise<unknown>)[] = []
  let [isRunning, isAsked] = [false, false]

  async function run(): Promise<void> {
    isRunning = true
    while (isAsked) {
      await new Promise(resolve => setTimeout(resolve)) // every reader gets as far as its next question
      isAsked = false
      await Promise.all(lanes.map(send => send()))
    }
    isRunning = false
  }

  return <Asked, Answer>(answer: (questions: Question<Asked, Answer>[]) => Promise<unknown>) => {
    const waiting: Question<Asked, Answer>[] = []
    lanes.push(async () => {
      const questions = waiting.splice(0)
      if (questions.length === 0) return
      await answer(questions).catch(error => {
        for (const { reject } of questions) reject(error)
      })
    })
    return (asked: Asked) =>
      new Promise<Answer>((resolve, reject) => {
        waiting.push({ asked, resolve, reject })
        isAsked = true
        if (!isRunning) void run()
      })
  }
}

import { isDisconnect, isTimeOut, isTooFast, revertDataOf } from '@nexus/runtime/rpc/failures'
import { systemClock } from '@nexus/runtime/service/clock'
import { createTransport, type EIP1193RequestFn, http, type Transport } from 'viem'
import { type Ask, loadIndexes, type RpcRequest, withEvents } from './events.ts'
import type { History } from './history.ts'

/** After this time without an answer, the next endpoint is asked too. */
const PATIENCE_MS = 3_000
const TIMEOUT_MS = 10_000
const MAX_ATTEMPTS = 4
/** Before the second attempt after a broken connection. Later pauses are longer. */
const PAUSE_MS = 200
const MAX_TOGETHER = 50
const FEW_BLOCKS = 1_000

/** Events of many blocks take long, and nothing else waits for them. */
function isLong({ method, params }: RpcRequest): boolean {
  if (method !== 'eth_getLogs') return false
  const [{ fromBlock, toBlock }] = params as [{ fromBlock: string; toBlock: string }] // as `readLogs` asks
  return Number(toBlock) - Number(fromBlock) > FEW_BLOCKS
}

/** Sends the requests of one moment together; one by one to an endpoint that cannot read several. */
function askOf(url: string, timeoutMs: number): Ask {
  const limits = { timeout: timeoutMs, retryCount: 0 }
  const one = http(url, limits)({}).request as Ask
  const together = http(url, { ...limits, batch: { batchSize: MAX_TOGETHER } })({}).request as Ask
  let takesMany: boolean | undefined
  return async request => {
    if (takesMany === false || isLong(request)) return one(request)
    try {
      const answer = await together(request)
      takesMany ??= true
      return answer
    } catch (error) {
      if (revertDataOf(error) !== undefined || isTimeOut(error) || isTooFast(error)) throw error
      const answer = await one(request)
      // To a browser, a refusal without CORS headers looks like a broken connection.
      if (!takesMany || !isDisconnect(error)) takesMany = false
      return answer
    }
  }
}

/** A rate limit only slows a page. Most pages meet none, and never load the code for it. */
function slowingDown(ask: Ask): Ask {
  let slowly: Ask | undefined
  return request =>
    slowly?.(request) ??
    ask(request).catch(async error => {
      if (!isTooFast(error)) throw error
      const { paced, PATIENT } = await import('@nexus/runtime/rpc/rate-limit')
      slowly ??= paced(ask, systemClock, PATIENT)
      return slowly(request)
    })
}

/** A form reads dozens of values, and one stall or break of the line must not end it. A transaction may have arrived, so it is sent once. */
function retryingReads(ask: Ask): Ask {
  return async request => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await ask(request)
      } catch (error) {
        if (attempt === MAX_ATTEMPTS || request.method.startsWith('eth_send')) throw error
        if (isDisconnect(error)) await systemClock.sleep(PAUSE_MS * attempt)
        else if (!isTimeOut(error)) throw error
      }
    }
  }
}

/** An endpoint can answer well and be behind. So often, all of them are asked for their newest block. */
const COMPARE_EVERY_MS = 60_000
const FEW_BEHIND = 5
/** The first reads wait for that comparison, but only so long after its first answer. */
const COMPARE_GRACE_MS = 500

/**
 * Asks the endpoint that answered last. The next one is asked at once if that fails or does not have something, and soon if it hangs.
 */
export function endpoints(urls: readonly string[], history?: History, timeoutMs = TIMEOUT_MS): Transport {
  const all = urls.map(url => {
    const ask = slowingDown(askOf(url, timeoutMs))
    return history ? withEvents(ask, url, history) : ask
  })
  let preferred = 0
  let comparedAt = 0
  let firstComparison: Promise<unknown> | undefined
  function compare(): Promise<unknown> {
    comparedAt = Date.now()
    const asked = all.map(ask => ask({ method: 'eth_blockNumber' }).then(Number, () => 0))
    const chosen = Promise.all(asked).then(numbers => {
      const newest = Math.max(...numbers)
      if (newest - (numbers[preferred] ?? 0) > FEW_BEHIND) preferred = numbers.indexOf(newest)
    })
    return Promise.race([chosen, Promise.race(asked).then(() => systemClock.sleep(COMPARE_GRACE_MS))])
  }
  const request = async (wanted: RpcRequest) => {
    if (all.length > 1 && wanted.method !== 'eth_chainId') {
      firstComparison ??= compare()
      await firstComparison
      if (wanted.method === 'eth_blockNumber' && Date.now() - comparedAt > COMPARE_EVERY_MS) void compare()
    }
    return new Promise<unknown>((resolve, reject) => {
      const start = preferred
      let [begun, done, isOver] = [0, 0, false]
      let failure: unknown
      let isMissing = false
      const askNext = () => {
        const n = (start + begun) % all.length
        const ask = all[n]
        if (isOver || !ask || begun === all.length) return
        begun++
        const timer = setTimeout(askNext, PATIENCE_MS)
        const end = (settle: () => void) => {
          isOver = true
          settle()
        }
        const goOn = () => {
          if (++done === all.length) end(() => (isMissing ? resolve(null) : reject(failure)))
          else askNext()
        }
        ask(wanted)
          .finally(() => clearTimeout(timer))
          .then(
            answer => {
              if (answer === null) {
                isMissing = true
                return goOn()
              }
              if (!isOver && n !== start) preferred = n
              return end(() => resolve(answer))
            },
            error => {
              if (revertDataOf(error) !== undefined) return end(() => reject(error))
              failure = error
              return goOn()
            },
          )
      }
      askNext()
    })
  }
  // With these, the SDK knows that the reader is below, and scans where contract state shows that an index has left something out.
  const value = history?.stores && {
    hints: { use: () => history.hints?.use(), load: () => loadIndexes(history) },
    fullScan: endpoints(urls, { ...history, stores: null }, timeoutMs),
  }
  const answer = retryingReads(request) as EIP1193RequestFn // the endpoint's answers have the methods' types
  return () =>
    createTransport({ key: 'events', name: 'Pages', type: 'events', request: answer, retryCount: 0 }, { ...value })
}

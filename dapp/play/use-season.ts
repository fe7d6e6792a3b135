import { useEffect, useRef, useState } from 'react'
import type { PlayView } from '../../services/practice/src/local/play/protocol.ts'
import { ask } from './client.ts'

const BUSY_POLL_MS = 1_000
const IDLE_POLL_MS = 3_000
/** A single read can fail while the services change the chain. */
const MAX_FAILED_POLLS = 3

/** Follows the season, and runs one action of the player at a time. */
export function useSeason() {
  const [view, setView] = useState<PlayView>()
  const [isOffline, setOffline] = useState(false)
  const [isActing, setActing] = useState(false)
  const [failure, setFailure] = useState<string>()
  useEffect(() => {
    if (isActing) return undefined
    let timer: number | undefined
    let isCurrent = true
    let failedPolls = 0
    async function poll(): Promise<void> {
      const next = await ask<PlayView>('season').catch(() => undefined)
      if (!isCurrent) return
      failedPolls = next ? 0 : failedPolls + 1
      setOffline(failedPolls >= MAX_FAILED_POLLS)
      if (next) setView(next)
      timer = window.setTimeout(poll, next?.activity ? BUSY_POLL_MS : IDLE_POLL_MS)
    }
    void poll()
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [isActing])
  // A slow page waits up to a minute between reads, but reads at once when its tab is shown. Here a move takes seconds.
  const stage = view?.activity ? 'busy' : view?.stage
  const lastStage = useRef(stage)
  useEffect(() => {
    if (lastStage.current && stage !== 'busy') window.dispatchEvent(new Event('visibilitychange'))
    lastStage.current = stage
  }, [stage])
  function act(work: () => Promise<void>): void {
    setActing(true)
    setFailure(undefined)
    work()
      .catch((error: Error) => setFailure(error.message))
      .finally(() => setActing(false))
  }
  return { view, stage, setView, isOffline, isActing, failure, act }
}

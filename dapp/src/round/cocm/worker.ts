/** Computes COCM apart from the page, which would freeze for seconds in a large round. */
import { type CocmInput, matchCocm } from '@nexus/funding/cocm/match'

addEventListener('message', ({ data }: MessageEvent<CocmInput>) => postMessage(matchCocm(data)))

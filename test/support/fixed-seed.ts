import '@nexus/runtime/process/v8-flags'
import * as fc from 'fast-check'

// Property tests try the same inputs in every run, so that only a change can make them fail.
const seed = BigInt(process.env.NEXUS_FUZZ_SEED ?? 20_261_221)
fc.configureGlobal({ seed: Number(BigInt.asIntN(32, seed)) })

/** The flags of V8 for our own programs. All set the same, because the compile cache serves only processes with equal flags. */
import './no-maglev.ts'
import { setFlagsFromString } from 'node:v8'

// Node strips the types of models with WebAssembly, whose optimisation a few files never repay. Code that stays hot is still optimised.
setFlagsFromString('--wasm-tiering-budget=200000000')

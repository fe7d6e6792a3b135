/**
 * Turns off Maglev, one of V8's compilers, in this process and its threads. In Node 24.21, an object now and then has the numbers of another one
 * with it: on a busy machine, one of ten long backtests had the range of another year or place. Import this before what calculates.
 */
import { setFlagsFromString } from 'node:v8'

setFlagsFromString('--no-maglev')

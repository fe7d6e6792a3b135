import ar from '../../src/operators/words/ar.json' with { type: 'json' }
import en from '../../src/operators/words/en.json' with { type: 'json' }
import es from '../../src/operators/words/es.json' with { type: 'json' }
import fr from '../../src/operators/words/fr.json' with { type: 'json' }
import sw from '../../src/operators/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type OperatorMessages = typeof en

import ar from '../../src/words/ar.json' with { type: 'json' }
import en from '../../src/words/en.json' with { type: 'json' }
import es from '../../src/words/es.json' with { type: 'json' }
import fr from '../../src/words/fr.json' with { type: 'json' }
import sw from '../../src/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }

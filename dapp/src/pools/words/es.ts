import type { PoolsMessages } from './en.ts'

export const es: PoolsMessages = {
  'pools.title': 'Poner dinero en un fondo',
  'pools.intro':
    'Un fondo paga a las personas cuyo seguro paga. Usted gana una parte de lo que cuestan los seguros. Si muchos seguros pagan, pierde una parte de su dinero, o todo.',
  'pools.none': 'Ningún fondo acepta dinero ahora.',
  'pools.takes': 'acepta dinero hasta el {day}',
  'pools.sells': 'vende seguros hasta el {day}',
  'pools.ended': 'terminó el {day}',
  'pools.earlier': 'Fondos anteriores',

  'pool.in': 'se pusieron en este fondo. Paga a las personas cuyo seguro paga.',
  'pool.early': 'Cualquiera puede poner dinero hasta el {start}. Después este fondo vende seguros hasta el {end}.',
  'pool.selling': 'Este fondo vende seguros hasta el {end}. Después, quien puso dinero lo cobra aquí.',
  'pool.over': 'Este fondo terminó el {end}. Quien puso dinero lo cobra aquí.',
  'pool.more': 'El resto queda libre cuando terminan los últimos seguros.',
  'pool.depositors': 'Para quienes pusieron dinero',
  'pool.manager': 'Abierto para',
  'pool.stranger':
    'Cualquiera puede abrir un fondo, y esta página no sabe quién abrió este. Lea sus seguros y precios antes de poner dinero.',
  'pool.token': 'Esta página no conoce el token de este fondo. Su nombre puede ser falso: {token}',
  'pool.endorsed': 'Los miembros del rail «{rail}» respaldan este fondo.',
  'pool.covers': 'Lo que asegura',
  'pool.stays': 'Su dinero se queda en el fondo hasta el {end}. No puede sacarlo antes ni cambiar de opinión.',
  'pool.bond-limit-zero':
    'Este fondo solo puede vender seguros si los operadores tienen fianza, y ahora no la tienen. Hasta entonces, su dinero no gana nada.',
  'pool.no-senior':
    'Todavía no hay bastante dinero júnior para tanto dinero sénior. Ponga {most} como máximo, o elija júnior.',

  'cover.time': 'Asegura {period}. {trigger}',
  'cover.costs': 'cuesta {price} de la suma asegurada',
  'cover.from': 'a la venta desde el {day}',
  'cover.sale': 'A la venta desde el {day}.',
  'cover.until': 'a la venta hasta el {day}',
  'cover.sold-out': 'agotado',
  'cover.paid': 'de la suma asegurada está pagado. Quien tiene este seguro lo cobra aquí.',
  'cover.paid-so-far': 'de la suma asegurada está pagado hasta ahora. Una medición posterior puede añadir más.',
  'cover.nothing': 'El resultado no paga nada. Este seguro está cerrado.',
  'cover.refunded': 'Nadie midió esto a tiempo. Quien tiene este seguro recupera aquí su precio.',
  'cover.pool': 'El fondo que lo respalda',
  'plan.bonds':
    'Una sola medición falsa podría hacer que todos los planes juntos paguen {most}. Los operadores que la firmen perderían {bonds}.',

  'pool.no-seller':
    'La cuenta que este fondo nombra como vendedora no lo ha aceptado. Por eso el fondo no tiene vendedor ni fianza que lo respalde.',
  'pool.disputes':
    'Este fondo paga aunque una medición esté en disputa. Si resulta falsa, la gente conserva ese dinero, y quien puso dinero puede perderlo.',
  'shares.title': 'Quién más recibe una parte del precio',
  'shares.commission': 'Comisión',
  'shares.operators': 'Operadores',
  'shares.rail': 'Rail',
  'shares.author': 'Autor del modelo',
  'sale.no-consent': 'No está a la venta: el vendedor no ha aceptado este fondo.',
  'sale.delisted': 'No está a la venta: este tipo de seguro fue retirado.',
  'sale.no-committee': 'No está a la venta: ahora no hay operadores que puedan medirlo.',
  'sale.no-seller': 'No está a la venta: su patrocinador no ha nombrado a un vendedor.',
  'basket.title': 'Un seguro en varias partes',
  'basket.sum': 'Paga la suma de sus partes, y como máximo el {most} de la suma asegurada.',
  'basket.largest': 'Solo cuenta la parte que más paga. Paga como máximo el {most} de la suma asegurada.',
  'basket.smallest': 'Solo cuenta la parte que menos paga. Paga como máximo el {most} de la suma asegurada.',
  'basket.part': 'Parte {number}: su pago completo es el {share} de la suma asegurada.',
  'basket.refund': 'Algunas partes no se midieron a tiempo. Se devuelve su parte del precio.',
  'document.title': 'Cómo se describe la oferta',
  'document.claims':
    'Lo escribió quien abrió el fondo. Sus fechas, límites y reglas de pago coinciden con el seguro. Nadie ha comprobado el resto del texto.',
  'document.name': 'Nombre',
  'document.place': 'Lugar',
  'document.source': 'Medido por',
  'document.seller': 'Vendedor',
  'document.past':
    'De {first} a {last} habría pagado en {paid} de {years} años: en promedio, el {loss} de la suma asegurada por año.',
  'document.adjusted': 'Estos años se ajustaron por el cambio del clima.',
  'document.rehearsed.service':
    'El vendedor dice que se ensayó: la medición funcionó del {first} al {last}, con datos de la fuente.',
  'document.rehearsed.file':
    'El vendedor dice que se ensayó: la medición funcionó del {first} al {last}, con un archivo del propio vendedor.',
  'document.notRehearsed':
    'Sin ensayar: el vendedor no ha mostrado con datos pasados que esta cobertura se puede medir.',
  'document.wording': 'Texto completo',
  'document.none': 'Esta oferta no tiene descripción propia.',
  'document.missing':
    'La descripción de esta oferta falta o no se puede leer. Solo cuentan las condiciones de esta página.',
  'document.contradicts':
    'Cuidado: la descripción de esta oferta contradice sus condiciones, por eso no se muestra. Solo cuentan las condiciones de esta página.',

  'buy.subsidy':
    'Un patrocinador paga el {share} del precio. Por eso solo esta cuenta puede comprar el seguro, para sus destinatarios: {seller}',
  'buy.title': 'Comprar este seguro',
  'buy.sum': 'Suma asegurada',
  'buy.price': 'Usted paga {price}. El seguro paga {most} como máximo.',
  'buy.cancel': 'Hasta el {day} puede cancelar y recuperar {part} del precio.',
  'buy.no-cancel': 'No se puede cancelar.',
  'buy.bond':
    'Quien vende este seguro ha depositado una fianza de {bond}. Si reclama y gana, se le paga primero con ella.',
  'buy.bond-stays': 'La fianza se mantiene hasta el {day}. Reclame antes de esa fecha.',
  'buy.bond-ends':
    'Pero quien vende puede retirar la fianza a partir del {day}. Puede que ya no esté cuando usted necesite reclamar.',
  'buy.no-bond': 'Quien vende este seguro no tiene fianza. Si reclama y gana, solo un fondo común puede pagarle.',
  'buy.for-others': 'Comprarlo para otra persona',
  'buy.account': 'Cuenta que recibe los pagos',
  'buy.no-account': 'Esto no es una cuenta. Empieza por 0x y sigue con 40 cifras y letras de la a a la f.',
  'buy.manager': 'Solo la cuenta que abrió este fondo compra sus seguros, para las personas a las que van: {manager}',
  'buy.left': 'Aquí solo se pueden asegurar {left} más.',
  'buy.send': 'Envíe esta página a quien paga',

  'mine.title': 'Su parte de este seguro',
  'mine.none': 'Esta cuenta no tiene nada aquí.',
  'mine.insured': 'Está asegurado por {amount}.',
  'mine.senior': 'Dinero sénior que puso: {amount}',
  'mine.junior': 'Dinero júnior que puso: {amount}',
  'mine.cancel': 'Recupera {refund}, y el seguro termina.',
}

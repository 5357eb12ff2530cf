/** Everyday words that questions use for one thing. The names of the field's own terms are in the glossary. */

import {termToken} from './tokens.js';

const GROUPS = {
  drawback: `drawback, disadvantage, downside, limitation, weakness, weaknesses, shortcoming, cons, 缺点, 缺陷, 弊端, 不足, 局限, 劣势, 坏处`,
  benefit: `benefit, advantage, pros, 优点, 优势, 好处`,
  summary: `summary, cheat sheet, cheatsheet, recap, 总结, 小结, 速查`,
  comparison: `difference, differ, compare, compared, comparison, contrast, 区别, 差别, 差异, 异同, 对比, 相比, 有什么不同, 有何不同, 不同点`,
  choice: `choose, choosing, prefer, trade-off, tradeoff, 权衡, 选型, 怎么选择, 如何选择, 取舍`,
  performance: `performance, bottleneck, overhead, expensive, 性能, 瓶颈, 开销, 效率`,
  improvement: `improve, improvement, optimize, optimise, optimization, speed up, 优化, 改进, 提升, 提高`,
  prevention: `prevent, avoid, 避免, 防止, 预防`,
  return: `rejoin, restart, restarted, reboot, come back, back online, 重启, 重新加入, 重新上线`,
  lag: `lag, lagging, behind, 落后, 滞后`,
  loss: `lose, lost, losing, 丢失, 丢数据, 丢掉, 丢了, 会丢, 不丢`,
  refusal: `reject, rejected, refuse, refused, deny, 拒绝`,
  procedure: `step by step, workflow, procedure, 流程, 过程, 步骤`,
  simultaneous: `same time, simultaneous, simultaneously, 同时`,
  application: `use case, real world, in practice, 应用场景, 使用场景, 适用场景, 典型场景, 用途`,
  kind: `type, kind, 类型, 种类, 分类`,
  detection: `detect, detected, detection, notice, discover, 检测, 感知, 察觉`,
  installation: `install, installation, installing, 安装, 搭建, 安装部署`,
  example: `example, 例子, 举例, 示例`,
};

/** Each word with the id of its group, which no term of the glossary has. @type {[word: string, id: string][]} */
export const SYNONYMS = Object.entries(GROUPS).flatMap(([id, words]) =>
  words.split(', ').map(word => /** @type {[string, string]} */ ([word, `~${id}`])),
);

/** Such a token says what is asked, and not about what. @param {string} token */
export const isEveryday = token => token.startsWith(termToken('~'));
